<pacemaker-result api-version="2.25" request="crm_mon --one-shot --inactive --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-30 18:17:16Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node2" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Wed Dec 30 18:17:16 2026"/>
    <last_change time="Wed Dec 30 18:17:12 2026" user="root" client="crm_attribute" origin="node2"/>
    <nodes_configured number="2"/>
    <resources_configured number="16" disabled="1" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="25000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1" id="1" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="true" health="green" shutdown="false" expected_up="true" is_dc="false" resources_running="9" type="member"/>
    <node name="node2" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="6" type="member"/>
  </nodes>
  <resources>
    <resource id="st-1" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2" id="2" cached="true"/>
    </resource>
    <resource id="st-2" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="false"/>
    </resource>
    <resource id="pg_ip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="false"/>
    </resource>
    <resource id="ledger_ip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2" id="2" cached="true"/>
    </resource>
    <resource id="licsrv" resource_agent="ocf:books:app" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="false"/>
    </resource>
    <resource id="reports" resource_agent="ocf:books:app" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="false"/>
    </resource>
    <resource id="mailer" resource_agent="ocf:books:app" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2" id="2" cached="true"/>
    </resource>
    <resource id="fax" resource_agent="ocf:books:app" role="Started" active="true" orphaned="false" blocked="false" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2" id="2" cached="true"/>
    </resource>
    <resource id="oldcrm" resource_agent="ocf:books:app" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    <group id="g_web" number_resources="3" managed="true" disabled="false">
      <resource id="web_ip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="false"/>
      </resource>
      <resource id="queue" resource_agent="ocf:books:app" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="false"/>
      </resource>
      <resource id="portal" resource_agent="systemd:portal" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="false"/>
      </resource>
    </group>
    <clone id="ms_pg" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="pgsql" resource_agent="ocf:heartbeat:pgsql" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="pgsql" resource_agent="ocf:heartbeat:pgsql" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="false"/>
      </resource>
    </clone>
    <clone id="ms_ledger" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="ledger" resource_agent="ocf:books:ledger" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="ledger" resource_agent="ocf:books:ledger" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="false"/>
      </resource>
    </clone>
  </resources>
  <node_attributes>
    <node name="node2">
      <attribute name="lpa_led_lpt" value="1798654632"/>
      <attribute name="master-ledger" value="150"/>
      <attribute name="master-pgsql" value="100"/>
      <attribute name="pgsql-data-status" value="STREAMING|SYNC"/>
      <attribute name="pgsql-status" value="HS:sync"/>
      <attribute name="room" value="west"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node2">
      <resource_history id="ledger_ip" orphan="false" migration-threshold="5">
        <operation_history call="85" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:16:05 2026" exec-time="237ms" queue-time="0ms"/>
        <operation_history call="86" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Wed Dec 30 18:16:06 2026" exec-time="250ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="reports" orphan="false" migration-threshold="5">
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Wed Dec 30 18:11:09 2026" exec-time="9ms" queue-time="0ms"/>
        <operation_history call="75" task="stop" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:28 2026" exec-time="5ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="mailer" orphan="false" migration-threshold="5" fail-count="2" last-failure="Wed Dec 30 18:11:30 2026">
        <operation_history call="78" task="asyncmon" rc="1" rc_text="error" last-rc-change="Wed Dec 30 18:11:30 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="80" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:30 2026" exec-time="4ms" queue-time="0ms"/>
        <operation_history call="81" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Wed Dec 30 18:11:30 2026" exec-time="7ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fax" orphan="false" migration-threshold="5">
        <operation_history call="44" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:10 2026" exec-time="15ms" queue-time="0ms"/>
        <operation_history call="45" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Wed Dec 30 18:11:10 2026" exec-time="12ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ledger" orphan="false" migration-threshold="5">
        <operation_history call="83" task="promote" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:16:05 2026" exec-time="331ms" queue-time="0ms"/>
        <operation_history call="84" task="monitor" rc="8" rc_text="promoted" interval="15000ms" last-rc-change="Wed Dec 30 18:16:06 2026" exec-time="147ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="pgsql" orphan="false" migration-threshold="5">
        <operation_history call="65" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:11 2026" exec-time="1133ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="st-1" orphan="false" migration-threshold="5">
        <operation_history call="70" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:14 2026" exec-time="179ms" queue-time="0ms"/>
        <operation_history call="71" task="monitor" rc="0" rc_text="ok" interval="3600000ms" last-rc-change="Wed Dec 30 18:11:14 2026" exec-time="201ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="mailer_asyncmon_0" node="node2" exitstatus="error" exitreason="Simulated failure" exitcode="1" call="78" status="complete" last-rc-change="2026-12-30 18:11:30Z" queued="0" exec="0" interval="0" task="asyncmon"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node1" client="pacemaker-controld.711" origin="node2" status="pending" extended-status="1"/>
    <fence_event action="reboot" target="node1" client="pacemaker-controld.711" origin="node2" status="failed" exit-reason="Fence agent did not complete within 25s" delegate="node2" completed="2026-12-30 18:17:14Z"/>
  </fence_history>
  <bans>
    <ban id="cli-ban-mailer-on-node1" resource="mailer" node="node1" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="l_dongle-rule" resource="licsrv" node="node2" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="l-st-2" resource="st-2" node="node2" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="l-st-1" resource="st-1" node="node1" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
