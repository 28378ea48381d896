<pacemaker-result api-version="2.25" request="crm_mon -1 --inactive --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-26 10:44:15Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="an-node02.alteeve.com" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Sat Dec 26 10:44:16 2026"/>
    <last_change time="Sat Dec 26 10:44:15 2026" user="root" client="cibadmin" origin="an-node02.alteeve.com"/>
    <nodes_configured number="2"/>
    <resources_configured number="22" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="freeze" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="an-node01.alteeve.com" id="1" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="member"/>
    <node name="an-node02.alteeve.com" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="11" type="member"/>
  </nodes>
  <resources>
    <resource id="ipmi_an01" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="an-node02.alteeve.com" id="2" cached="true"/>
    </resource>
    <resource id="ipmi_an02" resource_agent="stonith:fence_ipmilan" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    <resource id="pdu2" resource_agent="stonith:fence_apc" role="Starting" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="an-node02.alteeve.com" id="2" cached="true"/>
    </resource>
    <clone id="drbd-r0-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-r0" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node02.alteeve.com" id="2" cached="true"/>
      </resource>
      <resource id="drbd-r0" resource_agent="ocf:linbit:drbd" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <clone id="drbd-r1-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-r1" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node02.alteeve.com" id="2" cached="true"/>
      </resource>
      <resource id="drbd-r1" resource_agent="ocf:linbit:drbd" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <clone id="drbd-r2-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-r2" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node02.alteeve.com" id="2" cached="true"/>
      </resource>
      <resource id="drbd-r2" resource_agent="ocf:linbit:drbd" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <clone id="locking-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <group id="locking:0" number_resources="2" managed="true" disabled="false">
        <resource id="dlm" resource_agent="ocf:pacemaker:controld" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node02.alteeve.com" id="2" cached="true"/>
        </resource>
        <resource id="lvmlockd" resource_agent="ocf:heartbeat:lvmlockd" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node02.alteeve.com" id="2" cached="true"/>
        </resource>
      </group>
      <group id="locking:1" number_resources="2" managed="true" disabled="false">
        <resource id="dlm" resource_agent="ocf:pacemaker:controld" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
        <resource id="lvmlockd" resource_agent="ocf:heartbeat:lvmlockd" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      </group>
    </clone>
    <clone id="shared-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <group id="shared:0" number_resources="2" managed="true" disabled="false">
        <resource id="shared-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node02.alteeve.com" id="2" cached="true"/>
        </resource>
        <resource id="shared-fs" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node02.alteeve.com" id="2" cached="true"/>
        </resource>
      </group>
      <group id="shared:1" number_resources="2" managed="true" disabled="false">
        <resource id="shared-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
        <resource id="shared-fs" resource_agent="ocf:heartbeat:Filesystem" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      </group>
    </clone>
    <clone id="an1-vg0-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="an1-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node02.alteeve.com" id="2" cached="true"/>
      </resource>
      <resource id="an1-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <clone id="an2-vg0-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="an2-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node02.alteeve.com" id="2" cached="true"/>
      </resource>
      <resource id="an2-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <resource id="vm1" resource_agent="ocf:heartbeat:VirtualDomain" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
  </resources>
  <node_attributes>
    <node name="an-node02.alteeve.com">
      <attribute name="master-drbd-r0" value="10000"/>
      <attribute name="master-drbd-r1" value="10000"/>
      <attribute name="master-drbd-r2" value="10000"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="an-node02.alteeve.com">
      <resource_history id="ipmi_an01" orphan="false" migration-threshold="1000000">
        <operation_history call="6" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:39:50 2026" exec-time="557ms" queue-time="0ms"/>
        <operation_history call="7" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sat Dec 26 10:39:51 2026" exec-time="583ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="pdu2" orphan="false" migration-threshold="1000000">
        <operation_history call="-1" task="start" rc="193" rc_text="unknown" last-rc-change="Sat Dec 26 10:44:15 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="dlm" orphan="false" migration-threshold="1000000">
        <operation_history call="26" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:40:12 2026" exec-time="1408ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:40:14 2026" exec-time="111ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="lvmlockd" orphan="false" migration-threshold="1000000">
        <operation_history call="28" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:40:14 2026" exec-time="406ms" queue-time="0ms"/>
        <operation_history call="29" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:40:14 2026" exec-time="188ms" queue-time="2ms"/>
      </resource_history>
      <resource_history id="drbd-r0" orphan="false" migration-threshold="1000000">
        <operation_history call="57" task="promote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:41:45 2026" exec-time="451ms" queue-time="1ms"/>
        <operation_history call="65" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Sat Dec 26 10:41:48 2026" exec-time="300ms" queue-time="27ms"/>
      </resource_history>
      <resource_history id="drbd-r1" orphan="false" migration-threshold="1000000">
        <operation_history call="70" task="promote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:41:58 2026" exec-time="291ms" queue-time="0ms"/>
        <operation_history call="73" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Sat Dec 26 10:42:02 2026" exec-time="419ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-r2" orphan="false" migration-threshold="1000000">
        <operation_history call="83" task="promote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:42:09 2026" exec-time="285ms" queue-time="1ms"/>
        <operation_history call="87" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Sat Dec 26 10:42:19 2026" exec-time="397ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shared-vg0" orphan="false" migration-threshold="1000000">
        <operation_history call="79" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:42:02 2026" exec-time="5500ms" queue-time="1ms"/>
        <operation_history call="81" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:42:08 2026" exec-time="82ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shared-fs" orphan="false" migration-threshold="1000000">
        <operation_history call="84" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:42:09 2026" exec-time="1109ms" queue-time="0ms"/>
        <operation_history call="85" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Sat Dec 26 10:42:11 2026" exec-time="276ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="an1-vg0" orphan="false" migration-threshold="1000000">
        <operation_history call="93" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:42:21 2026" exec-time="3799ms" queue-time="0ms"/>
        <operation_history call="94" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:42:25 2026" exec-time="88ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="an2-vg0" orphan="false" migration-threshold="1000000">
        <operation_history call="99" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:42:32 2026" exec-time="3224ms" queue-time="1ms"/>
        <operation_history call="100" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:42:35 2026" exec-time="86ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vm1" orphan="false" migration-threshold="1000000">
        <operation_history call="101" task="migrate_from" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:43:11 2026" exec-time="9164ms" queue-time="17ms"/>
        <operation_history call="102" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Sat Dec 26 10:43:20 2026" exec-time="1043ms" queue-time="0ms"/>
        <operation_history call="104" task="migrate_to" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:43:29 2026" exec-time="4997ms" queue-time="0ms"/>
        <operation_history call="105" task="stop" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:43:40 2026" exec-time="224ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="an-node01.alteeve.com" client="pacemaker-controld.1107" origin="an-node02.alteeve.com" status="success" delegate="an-node02.alteeve.com" completed="2026-12-26 10:44:13Z"/>
    <fence_event action="reboot" target="an-node01.alteeve.com" client="stonith-api.5369" origin="an-node02.alteeve.com" status="success" delegate="an-node02.alteeve.com" completed="2026-12-26 10:44:13Z"/>
  </fence_history>
  <bans>
    <ban id="drbd-fence-by-handler-r1-rule-drbd-r1-clone" resource="drbd-r1-clone" node="an-node01.alteeve.com" weight="-1000000" promoted-only="true" master_only="true"/>
    <ban id="drbd-fence-by-handler-r2-rule-drbd-r2-clone" resource="drbd-r2-clone" node="an-node01.alteeve.com" weight="-1000000" promoted-only="true" master_only="true"/>
    <ban id="drbd-fence-by-handler-r0-rule-drbd-r0-clone" resource="drbd-r0-clone" node="an-node01.alteeve.com" weight="-1000000" promoted-only="true" master_only="true"/>
    <ban id="location-ipmi_an02" resource="ipmi_an02" node="an-node02.alteeve.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-ipmi_an01" resource="ipmi_an01" node="an-node01.alteeve.com" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
