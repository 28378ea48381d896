<pacemaker-result api-version="2.25" request="crm_mon -1 --inactive --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-29 23:36:24Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node3.example.com" id="3" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 23:36:24 2026"/>
    <last_change time="Tue Dec 29 23:36:13 2026" user="root" client="cibadmin" origin="node3.example.com"/>
    <nodes_configured number="3"/>
    <resources_configured number="18" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1.example.com" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="8" type="member"/>
    <node name="node2.example.com" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="4" type="member"/>
    <node name="node3.example.com" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="6" type="member"/>
  </nodes>
  <resources>
    <resource id="bmc_node1" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2.example.com" id="2" cached="true"/>
    </resource>
    <resource id="bmc_node2" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1.example.com" id="1" cached="true"/>
    </resource>
    <resource id="bmc_node3" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1.example.com" id="1" cached="true"/>
    </resource>
    <clone id="drbd-db-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-db" resource_agent="ocf:linbit:drbd" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3.example.com" id="3" cached="true"/>
      </resource>
      <resource id="drbd-db" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
      <resource id="drbd-db" resource_agent="ocf:linbit:drbd" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
    </clone>
    <clone id="drbd-app-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-app" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3.example.com" id="3" cached="true"/>
      </resource>
      <resource id="drbd-app" resource_agent="ocf:linbit:drbd" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
      <resource id="drbd-app" resource_agent="ocf:linbit:drbd" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
    </clone>
    <group id="db" number_resources="3" managed="true" disabled="false">
      <resource id="db_fs" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
      <resource id="ip-192.168.10.50" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
      <resource id="postgresql-pgsql" resource_agent="ocf:heartbeat:pgsql" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
    </group>
    <group id="app" number_resources="3" managed="true" disabled="false">
      <resource id="app_fs" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3.example.com" id="3" cached="true"/>
      </resource>
      <resource id="ip-192.168.10.51" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3.example.com" id="3" cached="true"/>
      </resource>
      <resource id="redis-server" resource_agent="systemd:redis-server" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3.example.com" id="3" cached="true"/>
      </resource>
    </group>
    <clone id="ethmonitor-lan_link1-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="ethmonitor-lan_link1" resource_agent="ocf:heartbeat:ethmonitor" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3.example.com" id="3" cached="true"/>
      </resource>
      <resource id="ethmonitor-lan_link1" resource_agent="ocf:heartbeat:ethmonitor" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
      <resource id="ethmonitor-lan_link1" resource_agent="ocf:heartbeat:ethmonitor" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_attributes>
    <node name="node1.example.com">
      <attribute name="ethmonitor-lan_link1" value="1"/>
      <attribute name="master-drbd-app" value="10000"/>
      <attribute name="master-drbd-db" value="10000"/>
    </node>
    <node name="node2.example.com">
      <attribute name="ethmonitor-lan_link1" value="1"/>
      <attribute name="master-drbd-app" value="10000"/>
    </node>
    <node name="node3.example.com">
      <attribute name="ethmonitor-lan_link1" value="1"/>
      <attribute name="master-drbd-app" value="10000"/>
      <attribute name="master-drbd-db" value="1000"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node3.example.com">
      <resource_history id="drbd-db" orphan="false" migration-threshold="1000000">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:33:53 2026" exec-time="7067ms" queue-time="0ms"/>
        <operation_history call="33" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:34:24 2026" exec-time="569ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-app" orphan="false" migration-threshold="1000000">
        <operation_history call="49" task="promote" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:59 2026" exec-time="477ms" queue-time="0ms"/>
        <operation_history call="55" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Tue Dec 29 23:35:04 2026" exec-time="486ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="app_fs" orphan="false" migration-threshold="1000000">
        <operation_history call="56" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:35:06 2026" exec-time="1046ms" queue-time="0ms"/>
        <operation_history call="57" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:35:07 2026" exec-time="515ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ip-192.168.10.51" orphan="false" migration-threshold="1000000">
        <operation_history call="62" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:35:09 2026" exec-time="622ms" queue-time="0ms"/>
        <operation_history call="63" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:35:10 2026" exec-time="409ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="redis-server" orphan="false" migration-threshold="1000000">
        <operation_history call="68" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:35:14 2026" exec-time="3243ms" queue-time="0ms"/>
        <operation_history call="69" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:35:14 2026" exec-time="5ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ethmonitor-lan_link1" orphan="false" migration-threshold="1000000">
        <operation_history call="75" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:35:17 2026" exec-time="207ms" queue-time="0ms"/>
        <operation_history call="76" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:35:17 2026" exec-time="187ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node1.example.com">
      <resource_history id="bmc_node2" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:32:52 2026" exec-time="619ms" queue-time="0ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:32:52 2026" exec-time="600ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="bmc_node3" orphan="false" migration-threshold="1000000">
        <operation_history call="16" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:32:54 2026" exec-time="675ms" queue-time="0ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:32:55 2026" exec-time="927ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-db" orphan="false" migration-threshold="1000000">
        <operation_history call="31" task="promote" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:14 2026" exec-time="403ms" queue-time="0ms"/>
        <operation_history call="33" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Tue Dec 29 23:34:24 2026" exec-time="502ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-app" orphan="false" migration-threshold="1000000">
        <operation_history call="52" task="demote" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:48 2026" exec-time="404ms" queue-time="9ms"/>
        <operation_history call="62" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:35:03 2026" exec-time="525ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db_fs" orphan="false" migration-threshold="1000000">
        <operation_history call="38" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:27 2026" exec-time="565ms" queue-time="0ms"/>
        <operation_history call="41" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:34:40 2026" exec-time="396ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ip-192.168.10.50" orphan="false" migration-threshold="1000000">
        <operation_history call="49" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:45 2026" exec-time="1083ms" queue-time="14ms"/>
        <operation_history call="51" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:34:47 2026" exec-time="429ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="postgresql-pgsql" orphan="false" migration-threshold="1000000">
        <operation_history call="59" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:54 2026" exec-time="4259ms" queue-time="0ms"/>
        <operation_history call="60" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Tue Dec 29 23:34:59 2026" exec-time="779ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="ethmonitor-lan_link1" orphan="false" migration-threshold="1000000">
        <operation_history call="80" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:35:17 2026" exec-time="303ms" queue-time="0ms"/>
        <operation_history call="81" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:35:17 2026" exec-time="246ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node2.example.com">
      <resource_history id="bmc_node1" orphan="false" migration-threshold="1000000">
        <operation_history call="6" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:32:50 2026" exec-time="730ms" queue-time="0ms"/>
        <operation_history call="7" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:32:51 2026" exec-time="579ms" queue-time="1ms"/>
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
  <bans>
    <ban id="drbd-fence-by-handler-app-rule-drbd-app-clone" resource="drbd-app-clone" node="node2.example.com" weight="-1000000" promoted-only="true" master_only="true"/>
    <ban id="drbd-fence-by-handler-db-rule-drbd-db-clone" resource="drbd-db-clone" node="node2.example.com" weight="-1000000" promoted-only="true" master_only="true"/>
    <ban id="location-bmc_node3" resource="bmc_node3" node="node3.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-bmc_node2" resource="bmc_node2" node="node2.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-bmc_node1" resource="bmc_node1" node="node1.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
