<pacemaker-result api-version="2.25" request="crm_mon -1 --inactive --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-29 23:39:27Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node3.example.com" id="3" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 23:39:28 2026"/>
    <last_change time="Tue Dec 29 23:38:39 2026" user="root" client="cibadmin" origin="node2.example.com"/>
    <nodes_configured number="3"/>
    <resources_configured number="18" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1.example.com" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="7" type="member"/>
    <node name="node2.example.com" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="4" type="member"/>
    <node name="node3.example.com" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="7" type="member"/>
  </nodes>
  <resources>
    <resource id="bmc_node1" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2.example.com" id="2" cached="true"/>
    </resource>
    <resource id="bmc_node2" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node3.example.com" id="3" cached="true"/>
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
      <attribute name="master-drbd-db" value="10000"/>
    </node>
    <node name="node3.example.com">
      <attribute name="ethmonitor-lan_link1" value="1"/>
      <attribute name="master-drbd-app" value="10000"/>
      <attribute name="master-drbd-db" value="10000"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node3.example.com">
      <resource_history id="bmc_node2" orphan="false" migration-threshold="1000000">
        <operation_history call="78" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:36:34 2026" exec-time="625ms" queue-time="0ms"/>
        <operation_history call="79" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:36:35 2026" exec-time="466ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="redis-server" orphan="false" migration-threshold="1000000">
        <operation_history call="116" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:38:55 2026" exec-time="3795ms" queue-time="0ms"/>
        <operation_history call="117" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:38:55 2026" exec-time="12ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="drbd-app" orphan="false" migration-threshold="1000000">
        <operation_history call="109" task="promote" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:38:42 2026" exec-time="300ms" queue-time="8ms"/>
        <operation_history call="111" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Tue Dec 29 23:38:45 2026" exec-time="614ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-db" orphan="false" migration-threshold="1000000">
        <operation_history call="96" task="demote" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:37:59 2026" exec-time="2749ms" queue-time="0ms"/>
        <operation_history call="101" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:38:13 2026" exec-time="607ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ip-192.168.10.51" orphan="false" migration-threshold="1000000">
        <operation_history call="114" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:38:50 2026" exec-time="743ms" queue-time="0ms"/>
        <operation_history call="115" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:38:50 2026" exec-time="474ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="app_fs" orphan="false" migration-threshold="1000000">
        <operation_history call="112" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:38:47 2026" exec-time="736ms" queue-time="1ms"/>
        <operation_history call="113" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:38:48 2026" exec-time="1018ms" queue-time="15ms"/>
      </resource_history>
      <resource_history id="ethmonitor-lan_link1" orphan="false" migration-threshold="1000000">
        <operation_history call="75" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:35:17 2026" exec-time="207ms" queue-time="0ms"/>
        <operation_history call="76" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:35:17 2026" exec-time="187ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node1.example.com">
      <resource_history id="bmc_node3" orphan="false" migration-threshold="1000000">
        <operation_history call="14" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:37:35 2026" exec-time="1272ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:37:36 2026" exec-time="1320ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-db" orphan="false" migration-threshold="1000000">
        <operation_history call="39" task="promote" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:38:01 2026" exec-time="647ms" queue-time="0ms"/>
        <operation_history call="46" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Tue Dec 29 23:38:08 2026" exec-time="1287ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-app" orphan="false" migration-threshold="1000000">
        <operation_history call="71" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:38:29 2026" exec-time="3326ms" queue-time="0ms"/>
        <operation_history call="75" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:38:39 2026" exec-time="1258ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db_fs" orphan="false" migration-threshold="1000000">
        <operation_history call="45" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:38:05 2026" exec-time="936ms" queue-time="0ms"/>
        <operation_history call="47" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:38:09 2026" exec-time="568ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ip-192.168.10.50" orphan="false" migration-threshold="1000000">
        <operation_history call="48" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:38:10 2026" exec-time="953ms" queue-time="0ms"/>
        <operation_history call="49" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:38:11 2026" exec-time="437ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="postgresql-pgsql" orphan="false" migration-threshold="1000000">
        <operation_history call="50" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:38:12 2026" exec-time="5257ms" queue-time="0ms"/>
        <operation_history call="51" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Tue Dec 29 23:38:17 2026" exec-time="923ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ethmonitor-lan_link1" orphan="false" migration-threshold="1000000">
        <operation_history call="69" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:38:24 2026" exec-time="754ms" queue-time="0ms"/>
        <operation_history call="70" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Tue Dec 29 23:38:27 2026" exec-time="625ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node2.example.com">
      <resource_history id="bmc_node1" orphan="false" migration-threshold="1000000">
        <operation_history call="6" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:32:50 2026" exec-time="730ms" queue-time="0ms"/>
        <operation_history call="7" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:32:51 2026" exec-time="579ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="bmc_node3" orphan="false" migration-threshold="1000000">
        <operation_history call="72" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 23:36:37 2026" exec-time="534ms" queue-time="0ms"/>
        <operation_history call="77" task="stop" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:37:39 2026" exec-time="41ms" queue-time="6ms"/>
      </resource_history>
      <resource_history id="drbd-db" orphan="false" migration-threshold="1000000">
        <operation_history call="26" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:00 2026" exec-time="6417ms" queue-time="0ms"/>
        <operation_history call="87" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:38:15 2026" exec-time="763ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-app" orphan="false" migration-threshold="1000000">
        <operation_history call="35" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 23:34:28 2026" exec-time="6673ms" queue-time="0ms"/>
        <operation_history call="93" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 23:38:46 2026" exec-time="690ms" queue-time="25ms"/>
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
    <ban id="location-bmc_node3" resource="bmc_node3" node="node3.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-bmc_node2" resource="bmc_node2" node="node2.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-bmc_node1" resource="bmc_node1" node="node1.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
