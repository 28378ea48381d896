<pacemaker-result api-version="2.38" request="crm_mon -1 --inactive --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node2.example.com" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Sat Dec 26 11:44:49 2026" origin="node2.example.com"/>
    <last_change time="Sat Dec 26 11:43:27 2026" user="root" client="root" origin="node1.example.com"/>
    <nodes_configured number="2"/>
    <resources_configured number="11" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1.example.com" id="1" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="member"/>
    <node name="node2.example.com" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="5" type="member"/>
  </nodes>
  <resources>
    <resource id="bmc_node1" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2.example.com" id="2" cached="true"/>
    </resource>
    <resource id="bmc_node2" resource_agent="stonith:fence_ipmilan" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    <resource id="pdu1" resource_agent="stonith:fence_apc" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2.example.com" id="2" cached="true"/>
    </resource>
    <resource id="pdu2" resource_agent="stonith:fence_apc" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2.example.com" id="2" cached="true"/>
    </resource>
    <clone id="drbd-db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-db" resource_agent="ocf:linbit:drbd" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
      <resource id="drbd-db" resource_agent="ocf:linbit:drbd" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <group id="db" number_resources="3" maintenance="false" managed="true" disabled="false">
      <resource id="db_fs" resource_agent="ocf:heartbeat:Filesystem" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="ip-192.168.10.50" resource_agent="ocf:heartbeat:IPaddr2" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="postgresql-pgsql" resource_agent="ocf:heartbeat:pgsql" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <clone id="ethmonitor-bond0-clone" multi_state="false" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="ethmonitor-bond0" resource_agent="ocf:heartbeat:ethmonitor" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
      <resource id="ethmonitor-bond0" resource_agent="ocf:heartbeat:ethmonitor" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_attributes>
    <node name="node2.example.com">
      <attribute name="ethmonitor-bond0" value="1"/>
      <attribute name="master-drbd-db" value="1000"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node2.example.com">
      <resource_history id="pdu1" orphan="false" migration-threshold="1000000">
        <operation_history call="83" task="start" rc="0" rc_text="OK" last-rc-change="Sat Dec 26 11:44:10 2026" exec-time="976ms" queue-time="6ms"/>
        <operation_history call="84" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sat Dec 26 11:44:11 2026" exec-time="1065ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="postgresql-pgsql" orphan="false" migration-threshold="1000000">
        <operation_history call="72" task="stop" rc="0" rc_text="OK" last-rc-change="Sat Dec 26 11:42:24 2026" exec-time="2505ms" queue-time="12ms"/>
      </resource_history>
      <resource_history id="bmc_node1" orphan="false" migration-threshold="1000000">
        <operation_history call="6" task="start" rc="0" rc_text="OK" last-rc-change="Sat Dec 26 11:40:03 2026" exec-time="996ms" queue-time="2ms"/>
        <operation_history call="7" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sat Dec 26 11:40:04 2026" exec-time="875ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db_fs" orphan="false" migration-threshold="1000000">
        <operation_history call="77" task="stop" rc="0" rc_text="OK" last-rc-change="Sat Dec 26 11:42:29 2026" exec-time="1406ms" queue-time="12ms"/>
      </resource_history>
      <resource_history id="ethmonitor-bond0" orphan="false" migration-threshold="1000000">
        <operation_history call="51" task="start" rc="0" rc_text="OK" last-rc-change="Sat Dec 26 11:41:15 2026" exec-time="516ms" queue-time="7ms"/>
        <operation_history call="53" task="monitor" rc="0" rc_text="OK" interval="10000ms" last-rc-change="Sat Dec 26 11:41:18 2026" exec-time="676ms" queue-time="10ms"/>
      </resource_history>
      <resource_history id="drbd-db" orphan="false" migration-threshold="1000000">
        <operation_history call="78" task="demote" rc="0" rc_text="OK" last-rc-change="Sat Dec 26 11:42:30 2026" exec-time="370ms" queue-time="0ms"/>
        <operation_history call="82" task="monitor" rc="0" rc_text="OK" interval="20000ms" last-rc-change="Sat Dec 26 11:42:36 2026" exec-time="872ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="pdu2" orphan="false" migration-threshold="1000000">
        <operation_history call="20" task="start" rc="0" rc_text="OK" last-rc-change="Sat Dec 26 11:40:13 2026" exec-time="1541ms" queue-time="5ms"/>
        <operation_history call="21" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sat Dec 26 11:40:14 2026" exec-time="1496ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ip-192.168.10.50" orphan="false" migration-threshold="1000000">
        <operation_history call="75" task="stop" rc="0" rc_text="OK" last-rc-change="Sat Dec 26 11:42:27 2026" exec-time="1253ms" queue-time="12ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node1.example.com" client="pacemaker-controld.963" origin="node2.example.com" status="success" delegate="node2.example.com" completed="2026-12-26 11:44:09.378250Z"/>
  </fence_history>
  <bans>
    <ban id="drbd-fence-by-handler-db-rule-drbd-db-clone" resource="drbd-db-clone" node="node2.example.com" weight="-1000000" promoted-only="true" master_only="true"/>
    <ban id="location-bmc_node2" resource="bmc_node2" node="node2.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-bmc_node1" resource="bmc_node1" node="node1.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
