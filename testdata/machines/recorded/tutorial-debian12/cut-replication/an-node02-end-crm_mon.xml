<pacemaker-result api-version="2.25" request="crm_mon -1 --inactive --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-26 10:49:07Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="an-node01.alteeve.com" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sat Dec 26 10:49:08 2026"/>
    <last_change time="Sat Dec 26 10:47:55 2026" user="root" client="cibadmin" origin="an-node02.alteeve.com"/>
    <nodes_configured number="2"/>
    <resources_configured number="22" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="freeze" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="an-node01.alteeve.com" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="12" type="member"/>
    <node name="an-node02.alteeve.com" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="10" type="member"/>
  </nodes>
  <resources>
    <resource id="ipmi_an01" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="an-node02.alteeve.com" id="2" cached="true"/>
    </resource>
    <resource id="ipmi_an02" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="an-node01.alteeve.com" id="1" cached="true"/>
    </resource>
    <resource id="pdu2" resource_agent="stonith:fence_apc" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="an-node01.alteeve.com" id="1" cached="true"/>
    </resource>
    <clone id="drbd-r0-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-r0" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node01.alteeve.com" id="1" cached="true"/>
      </resource>
      <resource id="drbd-r0" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node02.alteeve.com" id="2" cached="true"/>
      </resource>
    </clone>
    <clone id="drbd-r1-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-r1" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node01.alteeve.com" id="1" cached="true"/>
      </resource>
      <resource id="drbd-r1" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node02.alteeve.com" id="2" cached="true"/>
      </resource>
    </clone>
    <clone id="drbd-r2-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-r2" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node01.alteeve.com" id="1" cached="true"/>
      </resource>
      <resource id="drbd-r2" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node02.alteeve.com" id="2" cached="true"/>
      </resource>
    </clone>
    <clone id="locking-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <group id="locking:0" number_resources="2" managed="true" disabled="false">
        <resource id="dlm" resource_agent="ocf:pacemaker:controld" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node01.alteeve.com" id="1" cached="true"/>
        </resource>
        <resource id="lvmlockd" resource_agent="ocf:heartbeat:lvmlockd" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node01.alteeve.com" id="1" cached="true"/>
        </resource>
      </group>
      <group id="locking:1" number_resources="2" managed="true" disabled="false">
        <resource id="dlm" resource_agent="ocf:pacemaker:controld" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node02.alteeve.com" id="2" cached="true"/>
        </resource>
        <resource id="lvmlockd" resource_agent="ocf:heartbeat:lvmlockd" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node02.alteeve.com" id="2" cached="true"/>
        </resource>
      </group>
    </clone>
    <clone id="shared-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <group id="shared:0" number_resources="2" managed="true" disabled="false">
        <resource id="shared-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node01.alteeve.com" id="1" cached="true"/>
        </resource>
        <resource id="shared-fs" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node01.alteeve.com" id="1" cached="true"/>
        </resource>
      </group>
      <group id="shared:1" number_resources="2" managed="true" disabled="false">
        <resource id="shared-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node02.alteeve.com" id="2" cached="true"/>
        </resource>
        <resource id="shared-fs" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="an-node02.alteeve.com" id="2" cached="true"/>
        </resource>
      </group>
    </clone>
    <clone id="an1-vg0-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="an1-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node01.alteeve.com" id="1" cached="true"/>
      </resource>
      <resource id="an1-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node02.alteeve.com" id="2" cached="true"/>
      </resource>
    </clone>
    <clone id="an2-vg0-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="an2-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node01.alteeve.com" id="1" cached="true"/>
      </resource>
      <resource id="an2-vg0" resource_agent="ocf:heartbeat:LVM-activate" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="an-node02.alteeve.com" id="2" cached="true"/>
      </resource>
    </clone>
    <resource id="vm1" resource_agent="ocf:heartbeat:VirtualDomain" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="an-node01.alteeve.com" id="1" cached="true"/>
    </resource>
  </resources>
  <node_attributes>
    <node name="an-node01.alteeve.com">
      <attribute name="master-drbd-r0" value="10000"/>
      <attribute name="master-drbd-r1" value="10000"/>
      <attribute name="master-drbd-r2" value="10000"/>
    </node>
    <node name="an-node02.alteeve.com">
      <attribute name="master-drbd-r0" value="10000"/>
      <attribute name="master-drbd-r1" value="10000"/>
      <attribute name="master-drbd-r2" value="10000"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="an-node01.alteeve.com">
      <resource_history id="ipmi_an02" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:47:04 2026" exec-time="1598ms" queue-time="0ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sat Dec 26 10:47:06 2026" exec-time="1295ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="pdu2" orphan="false" migration-threshold="1000000">
        <operation_history call="16" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:47:09 2026" exec-time="1205ms" queue-time="0ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sat Dec 26 10:47:11 2026" exec-time="1222ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-r0" orphan="false" migration-threshold="1000000">
        <operation_history call="31" task="promote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:47:23 2026" exec-time="247ms" queue-time="0ms"/>
        <operation_history call="42" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Sat Dec 26 10:47:43 2026" exec-time="239ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-r1" orphan="false" migration-threshold="1000000">
        <operation_history call="54" task="promote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:47:44 2026" exec-time="246ms" queue-time="0ms"/>
        <operation_history call="60" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Sat Dec 26 10:47:57 2026" exec-time="263ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-r2" orphan="false" migration-threshold="1000000">
        <operation_history call="62" task="promote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:47:58 2026" exec-time="231ms" queue-time="0ms"/>
        <operation_history call="75" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Sat Dec 26 10:48:05 2026" exec-time="331ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="dlm" orphan="false" migration-threshold="1000000">
        <operation_history call="70" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:01 2026" exec-time="1356ms" queue-time="0ms"/>
        <operation_history call="71" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:48:03 2026" exec-time="141ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="lvmlockd" orphan="false" migration-threshold="1000000">
        <operation_history call="72" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:03 2026" exec-time="513ms" queue-time="0ms"/>
        <operation_history call="74" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:48:04 2026" exec-time="117ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="shared-vg0" orphan="false" migration-threshold="1000000">
        <operation_history call="81" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:14 2026" exec-time="6230ms" queue-time="0ms"/>
        <operation_history call="82" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:48:21 2026" exec-time="131ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shared-fs" orphan="false" migration-threshold="1000000">
        <operation_history call="83" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:21 2026" exec-time="1361ms" queue-time="2ms"/>
        <operation_history call="84" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Sat Dec 26 10:48:22 2026" exec-time="239ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="an1-vg0" orphan="false" migration-threshold="1000000">
        <operation_history call="90" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:26 2026" exec-time="3354ms" queue-time="4ms"/>
        <operation_history call="91" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:48:30 2026" exec-time="129ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="an2-vg0" orphan="false" migration-threshold="1000000">
        <operation_history call="97" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:36 2026" exec-time="3950ms" queue-time="0ms"/>
        <operation_history call="98" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:48:40 2026" exec-time="136ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vm1" orphan="false" migration-threshold="1000000">
        <operation_history call="103" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:43 2026" exec-time="11324ms" queue-time="0ms"/>
        <operation_history call="104" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Sat Dec 26 10:48:54 2026" exec-time="913ms" queue-time="1ms"/>
      </resource_history>
    </node>
    <node name="an-node02.alteeve.com">
      <resource_history id="ipmi_an01" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:47:03 2026" exec-time="1440ms" queue-time="1ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sat Dec 26 10:47:05 2026" exec-time="1423ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-r0" orphan="false" migration-threshold="1000000">
        <operation_history call="43" task="promote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:47:38 2026" exec-time="299ms" queue-time="0ms"/>
        <operation_history call="51" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Sat Dec 26 10:47:42 2026" exec-time="269ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-r1" orphan="false" migration-threshold="1000000">
        <operation_history call="62" task="promote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:47:51 2026" exec-time="270ms" queue-time="0ms"/>
        <operation_history call="66" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Sat Dec 26 10:47:57 2026" exec-time="251ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-r2" orphan="false" migration-threshold="1000000">
        <operation_history call="78" task="promote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:02 2026" exec-time="388ms" queue-time="0ms"/>
        <operation_history call="80" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Sat Dec 26 10:48:05 2026" exec-time="269ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="dlm" orphan="false" migration-threshold="1000000">
        <operation_history call="63" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:47:52 2026" exec-time="1255ms" queue-time="0ms"/>
        <operation_history call="67" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:47:57 2026" exec-time="96ms" queue-time="2ms"/>
      </resource_history>
      <resource_history id="lvmlockd" orphan="false" migration-threshold="1000000">
        <operation_history call="74" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:47:58 2026" exec-time="305ms" queue-time="0ms"/>
        <operation_history call="75" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:47:59 2026" exec-time="122ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="shared-vg0" orphan="false" migration-threshold="1000000">
        <operation_history call="86" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:05 2026" exec-time="6629ms" queue-time="0ms"/>
        <operation_history call="87" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:48:12 2026" exec-time="79ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shared-fs" orphan="false" migration-threshold="1000000">
        <operation_history call="88" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:12 2026" exec-time="1108ms" queue-time="0ms"/>
        <operation_history call="89" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Sat Dec 26 10:48:13 2026" exec-time="356ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="an1-vg0" orphan="false" migration-threshold="1000000">
        <operation_history call="95" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:22 2026" exec-time="3129ms" queue-time="0ms"/>
        <operation_history call="96" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:48:26 2026" exec-time="77ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="an2-vg0" orphan="false" migration-threshold="1000000">
        <operation_history call="101" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 10:48:31 2026" exec-time="4233ms" queue-time="0ms"/>
        <operation_history call="102" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 10:48:35 2026" exec-time="251ms" queue-time="6ms"/>
      </resource_history>
    </node>
  </node_history>
  <bans>
    <ban id="location-ipmi_an02" resource="ipmi_an02" node="an-node02.alteeve.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-ipmi_an01" resource="ipmi_an01" node="an-node01.alteeve.com" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
