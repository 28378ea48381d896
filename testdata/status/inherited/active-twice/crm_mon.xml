<pacemaker-result api-version="2.25" request="crm_mon -1 -r --output-as=xml">
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node2" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Fri Jan  1 15:49:39 2027"/>
    <last_change time="Wed Dec 30 18:15:36 2026" user="root" client="crm_attribute" origin="node1"/>
    <nodes_configured number="2"/>
    <resources_configured number="16" disabled="1" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="25000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="10" type="member"/>
    <node name="node2" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="6" type="member"/>
  </nodes>
  <resources>
    <resource id="st-1" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2" id="2" cached="true"/>
    </resource>
    <resource id="st-2" resource_agent="stonith:fence_ipmilan" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="true"/>
    </resource>
    <resource id="pg_ip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="true"/>
    </resource>
    <resource id="ledger_ip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="true"/>
    </resource>
    <resource id="licsrv" resource_agent="ocf:books:app" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="2">
      <node name="node2" id="2" cached="true"/>
      <node name="node1" id="1" cached="true"/>
    </resource>
    <resource id="reports" resource_agent="ocf:books:app" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="true"/>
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
        <node name="node1" id="1" cached="true"/>
      </resource>
      <resource id="queue" resource_agent="ocf:books:app" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
      <resource id="portal" resource_agent="systemd:portal" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
    </group>
    <clone id="ms_pg" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="pgsql" resource_agent="ocf:heartbeat:pgsql" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="pgsql" resource_agent="ocf:heartbeat:pgsql" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
    </clone>
    <clone id="ms_ledger" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="ledger" resource_agent="ocf:books:ledger" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="ledger" resource_agent="ocf:books:ledger" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_attributes>
    <node name="node1">
      <attribute name="dongle" value="yes"/>
      <attribute name="lpa_led_lpt" value="1798654536"/>
      <attribute name="master-ledger" value="150"/>
      <attribute name="master-pgsql" value="1000"/>
      <attribute name="pgsql-data-status" value="LATEST"/>
      <attribute name="pgsql-master-baseline" value="0000000000816F78"/>
      <attribute name="pgsql-status" value="PRI"/>
      <attribute name="room" value="east"/>
    </node>
    <node name="node2">
      <attribute name="lpa_led_lpt" value="30"/>
      <attribute name="master-ledger" value="100"/>
      <attribute name="master-pgsql" value="100"/>
      <attribute name="pgsql-data-status" value="STREAMING|SYNC"/>
      <attribute name="pgsql-status" value="HS:sync"/>
      <attribute name="room" value="west"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node2">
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
        <operation_history call="64" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:11 2026" exec-time="336ms" queue-time="0ms"/>
        <operation_history call="69" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Wed Dec 30 18:11:13 2026" exec-time="40ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="pgsql" orphan="false" migration-threshold="5">
        <operation_history call="65" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:11 2026" exec-time="1133ms" queue-time="0ms"/>
        <operation_history call="68" task="monitor" rc="0" rc_text="ok" interval="9000ms" last-rc-change="Wed Dec 30 18:11:13 2026" exec-time="647ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="licsrv" orphan="false" migration-threshold="5">
        <operation_history call="59" task="probe" rc="0" rc_text="ok" last-rc-change="Fri Jan  1 15:49:39 2027" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="st-1" orphan="false" migration-threshold="5">
        <operation_history call="70" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:14 2026" exec-time="179ms" queue-time="0ms"/>
        <operation_history call="71" task="monitor" rc="0" rc_text="ok" interval="3600000ms" last-rc-change="Wed Dec 30 18:11:14 2026" exec-time="201ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node1">
      <resource_history id="pg_ip" orphan="false" migration-threshold="5">
        <operation_history call="84" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:25 2026" exec-time="118ms" queue-time="0ms"/>
        <operation_history call="85" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Wed Dec 30 18:11:25 2026" exec-time="64ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ledger_ip" orphan="false" migration-threshold="5">
        <operation_history call="18" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:09 2026" exec-time="341ms" queue-time="0ms"/>
        <operation_history call="33" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Wed Dec 30 18:11:10 2026" exec-time="194ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="reports" orphan="false" migration-threshold="5">
        <operation_history call="88" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:28 2026" exec-time="8ms" queue-time="0ms"/>
        <operation_history call="89" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Wed Dec 30 18:11:28 2026" exec-time="4ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="mailer" orphan="false" migration-threshold="5">
        <operation_history call="20" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Wed Dec 30 18:11:09 2026" exec-time="16ms" queue-time="0ms"/>
        <operation_history call="87" task="stop" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:28 2026" exec-time="15ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web_ip" orphan="false" migration-threshold="5">
        <operation_history call="34" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:10 2026" exec-time="360ms" queue-time="0ms"/>
        <operation_history call="48" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Wed Dec 30 18:11:10 2026" exec-time="170ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="queue" orphan="false" migration-threshold="5">
        <operation_history call="49" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:10 2026" exec-time="15ms" queue-time="0ms"/>
        <operation_history call="50" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Wed Dec 30 18:11:10 2026" exec-time="13ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="portal" orphan="false" migration-threshold="5">
        <operation_history call="51" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:13 2026" exec-time="2662ms" queue-time="0ms"/>
        <operation_history call="59" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Wed Dec 30 18:11:13 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="pgsql" orphan="false" migration-threshold="5">
        <operation_history call="81" task="promote" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:24 2026" exec-time="756ms" queue-time="0ms"/>
        <operation_history call="83" task="monitor" rc="8" rc_text="promoted" interval="8000ms" last-rc-change="Wed Dec 30 18:11:28 2026" exec-time="3098ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ledger" orphan="false" migration-threshold="5">
        <operation_history call="91" task="promote" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:35 2026" exec-time="87ms" queue-time="0ms"/>
        <operation_history call="92" task="monitor" rc="8" rc_text="promoted" interval="15000ms" last-rc-change="Wed Dec 30 18:11:36 2026" exec-time="28ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="licsrv" orphan="false" migration-threshold="5">
        <operation_history call="70" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:14 2026" exec-time="9ms" queue-time="0ms"/>
        <operation_history call="71" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="Wed Dec 30 18:11:14 2026" exec-time="5ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="st-2" orphan="false" migration-threshold="5">
        <operation_history call="77" task="start" rc="0" rc_text="ok" last-rc-change="Wed Dec 30 18:11:14 2026" exec-time="194ms" queue-time="0ms"/>
        <operation_history call="78" task="monitor" rc="0" rc_text="ok" interval="3600000ms" last-rc-change="Wed Dec 30 18:11:14 2026" exec-time="168ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="mailer_asyncmon_0" node="node2" exitstatus="error" exitreason="Simulated failure" exitcode="1" call="78" status="complete" last-rc-change="2026-12-30 18:11:30Z" queued="0" exec="0" interval="0" task="asyncmon"/>
  </failures>
  <bans>
    <ban id="cli-ban-mailer-on-node1" resource="mailer" node="node1" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="l_dongle-rule" resource="licsrv" node="node2" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="l-st-2" resource="st-2" node="node2" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="l-st-1" resource="st-1" node="node1" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
