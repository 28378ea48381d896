<pacemaker-result api-version="2.25" request="crm_mon -1 --inactive --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-29 23:37:24Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node3.example.com" id="3" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 23:37:24 2026"/>
    <last_change time="Tue Dec 29 23:36:51 2026" user="root" client="cibadmin" origin="node3.example.com"/>
    <nodes_configured number="3"/>
    <resources_configured number="18" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1.example.com" id="1" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="member"/>
    <node name="node2.example.com" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="5" type="member"/>
    <node name="node3.example.com" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="5" type="member"/>
  </nodes>
  <resources>
    <resource id="bmc_node1" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2.example.com" id="2" cached="true"/>
    </resource>
    <resource id="bmc_node2" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node3.example.com" id="3" cached="true"/>
    </resource>
    <resource id="bmc_node3" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2.example.com" id="2" cached="true"/>
    </resource>
    <clone id="drbd-db-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-db" resource_agent="ocf:linbit:drbd" role="Promoting" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3.example.com" id="3" cached="true"/>
      </resource>
      <resource id="drbd-db" resource_agent="ocf:linbit:drbd" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
      <resource id="drbd-db" resource_agent="ocf:linbit:drbd" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <clone id="drbd-app-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-app" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3.example.com" id="3" cached="true"/>
      </resource>
      <resource id="drbd-app" resource_agent="ocf:linbit:drbd" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
      <resource id="drbd-app" resource_agent="ocf:linbit:drbd" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <group id="db" number_resources="3" managed="true" disabled="false">
      <resource id="db_fs" resource_agent="ocf:heartbeat:Filesystem" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="ip-192.168.10.50" resource_agent="ocf:heartbeat:IPaddr2" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="postgresql-pgsql" resource_agent="ocf:heartbeat:pgsql" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <group id="app" number_resources="3" managed="true" disabled="false">
      <resource id="app_fs" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3.example.com" id="3" cached="true"/>
      </resource>
      <resource id="ip-192.168.10.51" resource_agent="ocf:heartbeat:IPaddr2" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="redis-server" resource_agent="systemd:redis-server" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <clone id="ethmonitor-lan_link1-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="ethmonitor-lan_link1" resource_agent="ocf:heartbeat:ethmonitor" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3.example.com" id="3" cached="true"/>
      </resource>
      <resource id="ethmonitor-lan_link1" resource_agent="ocf:heartbeat:ethmonitor" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
      <resource id="ethmonitor-lan_link1" resource_agent="ocf:heartbeat:ethmonitor" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_attributes>
    <node name="node2.example.com">
      <attribute name="ethmonitor-lan_link1" value="1"/>
    </node>
    <node name="node3.example.com">
      <attribute name="ethmonitor-lan_link1" value="1"/>
      <attribute name="master-drbd-db" value="1000"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node3.example.com">
      <resource_history id="bmc_node2" orphan="false" migration-threshold="1000000">
        <operation_history call="78" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:36:34 2026" exec-time="625ms" queue-time="0ms"/>
        <operation_history call="79" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:36:35 2026" exec-time="466ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-db" orphan="false" migration-threshold="1000000">
        <operation_history call="-1" task="promote" rc="193" rc_text="unknown" last-rc-change="Tue Dec 29 23:36:54 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-app" orphan="false" migration-threshold="1000000">
        <operation_history call="49" task="promote" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:59 2026" exec-time="477ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="app_fs" orphan="false" migration-threshold="1000000">
        <operation_history call="56" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:35:06 2026" exec-time="1046ms" queue-time="0ms"/>
        <operation_history call="57" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:35:07 2026" exec-time="515ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ip-192.168.10.51" orphan="false" migration-threshold="1000000">
        <operation_history call="63" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:35:10 2026" exec-time="409ms" queue-time="0ms"/>
        <operation_history call="85" task="stop" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:36:53 2026" exec-time="343ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="redis-server" orphan="false" migration-threshold="1000000">
        <operation_history call="69" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:35:14 2026" exec-time="5ms" queue-time="0ms"/>
        <operation_history call="83" task="stop" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:36:53 2026" exec-time="6676ms" queue-time="22ms"/>
      </resource_history>
      <resource_history id="ethmonitor-lan_link1" orphan="false" migration-threshold="1000000">
        <operation_history call="75" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:35:17 2026" exec-time="207ms" queue-time="0ms"/>
        <operation_history call="76" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:35:17 2026" exec-time="187ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node2.example.com">
      <resource_history id="bmc_node1" orphan="false" migration-threshold="1000000">
        <operation_history call="6" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:32:50 2026" exec-time="730ms" queue-time="0ms"/>
        <operation_history call="7" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:32:51 2026" exec-time="579ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="bmc_node3" orphan="false" migration-threshold="1000000">
        <operation_history call="71" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:36:36 2026" exec-time="704ms" queue-time="0ms"/>
        <operation_history call="72" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:36:37 2026" exec-time="534ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-db" orphan="false" migration-threshold="1000000">
        <operation_history call="26" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:00 2026" exec-time="6417ms" queue-time="0ms"/>
        <operation_history call="34" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:34:25 2026" exec-time="455ms" queue-time="3ms"/>
      </resource_history>
      <resource_history id="drbd-app" orphan="false" migration-threshold="1000000">
        <operation_history call="35" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:28 2026" exec-time="6673ms" queue-time="0ms"/>
        <operation_history call="55" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:35:04 2026" exec-time="551ms" queue-time="2ms"/>
      </resource_history>
      <resource_history id="ethmonitor-lan_link1" orphan="false" migration-threshold="1000000">
        <operation_history call="69" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:35:15 2026" exec-time="368ms" queue-time="0ms"/>
        <operation_history call="70" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:35:16 2026" exec-time="243ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node1.example.com" client="pacemaker-controld.1035" origin="node3.example.com" status="success" delegate="node2.example.com" completed="2026-12-29 23:36:44Z"/>
  </fence_history>
  <bans>
    <ban id="drbd-fence-by-handler-app-rule-drbd-app-clone" resource="drbd-app-clone" node="node2.example.com" weight="-1000000" promoted-only="true" master_only="true"/>
    <ban id="drbd-fence-by-handler-app-rule-drbd-app-clone" resource="drbd-app-clone" node="node1.example.com" weight="-1000000" promoted-only="true" master_only="true"/>
    <ban id="drbd-fence-by-handler-db-rule-drbd-db-clone" resource="drbd-db-clone" node="node2.example.com" weight="-1000000" promoted-only="true" master_only="true"/>
    <ban id="location-bmc_node3" resource="bmc_node3" node="node3.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-bmc_node2" resource="bmc_node2" node="node2.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-bmc_node1" resource="bmc_node1" node="node1.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
