<pacemaker-result api-version="2.25" request="crm_mon -1 --inactive --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-29 22:51:51Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node2.example.com" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 22:51:52 2026"/>
    <last_change time="Tue Dec 29 22:50:43 2026" user="root" client="cibadmin" origin="node1.example.com"/>
    <nodes_configured number="2"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1.example.com" id="1" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="member"/>
    <node name="node2.example.com" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="bmc_node1" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2.example.com" id="2" cached="true"/>
    </resource>
    <resource id="bmc_node2" resource_agent="stonith:fence_ipmilan" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    <clone id="drbd-vm1-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-vm1" resource_agent="ocf:linbit:drbd" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
      <resource id="drbd-vm1" resource_agent="ocf:linbit:drbd" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <resource id="vm1" resource_agent="ocf:heartbeat:VirtualDomain" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    <clone id="primary-vm1-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="primary-vm1" resource_agent="ocf:pacemaker:Dummy" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="primary-vm1" resource_agent="ocf:pacemaker:Dummy" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_attributes>
    <node name="node2.example.com">
      <attribute name="master-drbd-vm1" value="1000"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node2.example.com">
      <resource_history id="bmc_node1" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 22:48:06 2026" exec-time="914ms" queue-time="0ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 22:48:07 2026" exec-time="717ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="primary-vm1" orphan="false" migration-threshold="1000000">
        <operation_history call="39" task="stop" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 22:50:43 2026" exec-time="51ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-vm1" orphan="false" migration-threshold="1000000">
        <operation_history call="40" task="demote" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 22:50:44 2026" exec-time="191ms" queue-time="0ms"/>
        <operation_history call="42" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Tue Dec 29 22:50:44 2026" exec-time="200ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node1.example.com" client="pacemaker-controld.1107" origin="node2.example.com" status="success" delegate="node2.example.com" completed="2026-12-29 22:51:11Z"/>
  </fence_history>
  <bans>
    <ban id="drbd-fence-by-handler-vm1-rule-drbd-vm1-clone" resource="drbd-vm1-clone" node="node2.example.com" weight="-1000000" promoted-only="true" master_only="true"/>
    <ban id="location-bmc_node2" resource="bmc_node2" node="node2.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-bmc_node1" resource="bmc_node1" node="node1.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
