<pacemaker-result api-version="2.25" request="crm_mon -1 --inactive --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-26 09:49:22Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node1.example.com" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sat Dec 26 09:49:22 2026"/>
    <last_change time="Sat Dec 26 09:49:03 2026" user="root" client="crm_resource" origin="node1.example.com"/>
    <nodes_configured number="2"/>
    <resources_configured number="13" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1.example.com" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="9" type="member"/>
    <node name="node2.example.com" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="4" type="member"/>
  </nodes>
  <resources>
    <resource id="bmc_node1" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2.example.com" id="2" cached="true"/>
    </resource>
    <resource id="bmc_node2" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1.example.com" id="1" cached="true"/>
    </resource>
    <resource id="pdu1" resource_agent="stonith:fence_apc" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1.example.com" id="1" cached="true"/>
    </resource>
    <resource id="pdu2" resource_agent="stonith:fence_apc" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2.example.com" id="2" cached="true"/>
    </resource>
    <clone id="drbd-files-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="drbd-files" resource_agent="ocf:linbit:drbd" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
      <resource id="drbd-files" resource_agent="ocf:linbit:drbd" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
    </clone>
    <group id="files" number_resources="5" managed="true" disabled="false">
      <resource id="files_fs" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
      <resource id="files_server-nfsserver" resource_agent="ocf:heartbeat:nfsserver" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
      <resource id="files_export-exportfs" resource_agent="ocf:heartbeat:exportfs" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
      <resource id="ip-192.168.10.50" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
      <resource id="files_notify-nfsnotify" resource_agent="ocf:heartbeat:nfsnotify" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
    </group>
    <clone id="ethmonitor-bond0-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="ethmonitor-bond0" resource_agent="ocf:heartbeat:ethmonitor" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2.example.com" id="2" cached="true"/>
      </resource>
      <resource id="ethmonitor-bond0" resource_agent="ocf:heartbeat:ethmonitor" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1.example.com" id="1" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_attributes>
    <node name="node1.example.com">
      <attribute name="ethmonitor-bond0" value="1"/>
      <attribute name="master-drbd-files" value="10000"/>
    </node>
    <node name="node2.example.com">
      <attribute name="ethmonitor-bond0" value="1"/>
      <attribute name="master-drbd-files" value="10000"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node2.example.com">
      <resource_history id="bmc_node1" orphan="false" migration-threshold="1000000">
        <operation_history call="6" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:46:09 2026" exec-time="693ms" queue-time="0ms"/>
        <operation_history call="7" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sat Dec 26 09:46:09 2026" exec-time="576ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="pdu2" orphan="false" migration-threshold="1000000">
        <operation_history call="20" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:46:19 2026" exec-time="933ms" queue-time="4ms"/>
        <operation_history call="21" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sat Dec 26 09:46:20 2026" exec-time="783ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-files" orphan="false" migration-threshold="1000000">
        <operation_history call="128" task="demote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:50 2026" exec-time="355ms" queue-time="0ms"/>
        <operation_history call="132" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Sat Dec 26 09:48:53 2026" exec-time="289ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="files_fs" orphan="false" migration-threshold="1000000">
        <operation_history call="107" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Sat Dec 26 09:48:32 2026" exec-time="197ms" queue-time="0ms"/>
        <operation_history call="127" task="stop" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:49 2026" exec-time="566ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="files_server-nfsserver" orphan="false" migration-threshold="1000000">
        <operation_history call="109" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Sat Dec 26 09:48:35 2026" exec-time="361ms" queue-time="0ms"/>
        <operation_history call="125" task="stop" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:45 2026" exec-time="4401ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="files_export-exportfs" orphan="false" migration-threshold="1000000">
        <operation_history call="111" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Sat Dec 26 09:48:36 2026" exec-time="133ms" queue-time="0ms"/>
        <operation_history call="123" task="stop" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:44 2026" exec-time="194ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ip-192.168.10.50" orphan="false" migration-threshold="1000000">
        <operation_history call="113" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Sat Dec 26 09:48:37 2026" exec-time="229ms" queue-time="0ms"/>
        <operation_history call="121" task="stop" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:44 2026" exec-time="222ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="files_notify-nfsnotify" orphan="false" migration-threshold="1000000">
        <operation_history call="115" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 09:48:38 2026" exec-time="116ms" queue-time="0ms"/>
        <operation_history call="118" task="stop" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:44 2026" exec-time="147ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="ethmonitor-bond0" orphan="false" migration-threshold="1000000">
        <operation_history call="61" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:46:39 2026" exec-time="301ms" queue-time="0ms"/>
        <operation_history call="64" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Sat Dec 26 09:46:47 2026" exec-time="267ms" queue-time="4ms"/>
      </resource_history>
    </node>
    <node name="node1.example.com">
      <resource_history id="bmc_node2" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:46:10 2026" exec-time="1255ms" queue-time="1ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sat Dec 26 09:46:11 2026" exec-time="1087ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="pdu1" orphan="false" migration-threshold="1000000">
        <operation_history call="16" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:46:15 2026" exec-time="1230ms" queue-time="0ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sat Dec 26 09:46:16 2026" exec-time="1407ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="drbd-files" orphan="false" migration-threshold="1000000">
        <operation_history call="129" task="promote" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:51 2026" exec-time="398ms" queue-time="0ms"/>
        <operation_history call="132" task="monitor" rc="8" rc_text="promoted" interval="10000ms" last-rc-change="Sat Dec 26 09:48:53 2026" exec-time="320ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="files_fs" orphan="false" migration-threshold="1000000">
        <operation_history call="131" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:52 2026" exec-time="358ms" queue-time="0ms"/>
        <operation_history call="133" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Sat Dec 26 09:48:53 2026" exec-time="653ms" queue-time="2ms"/>
      </resource_history>
      <resource_history id="files_server-nfsserver" orphan="false" migration-threshold="1000000">
        <operation_history call="134" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:54 2026" exec-time="2954ms" queue-time="0ms"/>
        <operation_history call="135" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Sat Dec 26 09:48:57 2026" exec-time="441ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="files_export-exportfs" orphan="false" migration-threshold="1000000">
        <operation_history call="136" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:57 2026" exec-time="232ms" queue-time="0ms"/>
        <operation_history call="137" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Sat Dec 26 09:48:58 2026" exec-time="140ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ip-192.168.10.50" orphan="false" migration-threshold="1000000">
        <operation_history call="138" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:58 2026" exec-time="362ms" queue-time="0ms"/>
        <operation_history call="139" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Sat Dec 26 09:48:58 2026" exec-time="212ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="files_notify-nfsnotify" orphan="false" migration-threshold="1000000">
        <operation_history call="140" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:48:59 2026" exec-time="292ms" queue-time="0ms"/>
        <operation_history call="141" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Sat Dec 26 09:48:59 2026" exec-time="245ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="ethmonitor-bond0" orphan="false" migration-threshold="1000000">
        <operation_history call="72" task="start" rc="0" rc_text="ok" last-rc-change="Sat Dec 26 09:46:47 2026" exec-time="323ms" queue-time="0ms"/>
        <operation_history call="73" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Sat Dec 26 09:46:48 2026" exec-time="251ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <bans>
    <ban id="location-bmc_node2" resource="bmc_node2" node="node2.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="location-bmc_node1" resource="bmc_node1" node="node1.example.com" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
