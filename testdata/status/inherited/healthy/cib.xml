<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="40" num_updates="0" admin_epoch="0" cib-last-written="Wed Dec 30 18:15:36 2026" update-origin="node1" update-client="crm_attribute" update-user="root" have-quorum="1" dc-uuid="2">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="oldbooks"/>
        <nvpair name="enable-acl" value="true" id="cib-bootstrap-options-enable-acl"/>
        <nvpair name="placement-strategy" value="utilization" id="cib-bootstrap-options-placement-strategy"/>
        <nvpair name="dc-deadtime" value="10s" id="cib-bootstrap-options-dc-deadtime"/>
        <nvpair name="stonith-timeout" value="25s" id="cib-bootstrap-options-stonith-timeout"/>
        <nvpair name="batch-limit" value="30" id="cib-bootstrap-options-batch-limit"/>
      </cluster_property_set>
      <cluster_property_set id="LedgerSR">
        <nvpair id="LedgerSR-ledger_site_srHook_node2" name="ledger_site_srHook_node2" value="SOK"/>
        <nvpair id="LedgerSR-ledger_site_srHook_node1" name="ledger_site_srHook_node1" value="PRIM"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="node1-instance_attributes">
          <nvpair name="room" value="east" id="node1-instance_attributes-room"/>
          <nvpair name="dongle" value="yes" id="node1-instance_attributes-dongle"/>
        </instance_attributes>
        <utilization id="node1-utilization">
          <nvpair name="cpu" value="8" id="node1-utilization-cpu"/>
        </utilization>
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-lpa_led_lpt" name="lpa_led_lpt" value="1798654536"/>
          <nvpair id="nodes-1-pgsql-data-status" name="pgsql-data-status" value="LATEST"/>
        </instance_attributes>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="node2-instance_attributes">
          <nvpair name="room" value="west" id="node2-instance_attributes-room"/>
        </instance_attributes>
        <utilization id="node2-utilization">
          <nvpair name="cpu" value="8" id="node2-utilization-cpu"/>
        </utilization>
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-lpa_led_lpt" name="lpa_led_lpt" value="30"/>
          <nvpair id="nodes-2-pgsql-data-status" name="pgsql-data-status" value="STREAMING|SYNC"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="st-1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="st-1-instance_attributes">
          <nvpair name="ip" value="10.20.0.111" id="st-1-instance_attributes-ip"/>
          <nvpair name="username" value="admin" id="st-1-instance_attributes-username"/>
          <nvpair name="password" value="practice" id="st-1-instance_attributes-password"/>
          <nvpair name="lanplus" value="1" id="st-1-instance_attributes-lanplus"/>
          <nvpair name="cipher" value="3" id="st-1-instance_attributes-cipher"/>
          <nvpair name="pcmk_host_list" value="node1" id="st-1-instance_attributes-pcmk_host_list"/>
          <nvpair name="pcmk_delay_base" value="5" id="st-1-instance_attributes-pcmk_delay_base"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="1h" id="st-1-monitor-1h"/>
          <op name="start" timeout="20" interval="0" id="st-1-start-0"/>
        </operations>
      </primitive>
      <primitive id="st-2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="st-2-instance_attributes">
          <nvpair name="ip" value="10.20.0.112" id="st-2-instance_attributes-ip"/>
          <nvpair name="username" value="admin" id="st-2-instance_attributes-username"/>
          <nvpair name="password" value="practice" id="st-2-instance_attributes-password"/>
          <nvpair name="lanplus" value="1" id="st-2-instance_attributes-lanplus"/>
          <nvpair name="cipher" value="3" id="st-2-instance_attributes-cipher"/>
          <nvpair name="pcmk_host_list" value="node2" id="st-2-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="1h" id="st-2-monitor-1h"/>
          <op name="start" timeout="20" interval="0" id="st-2-start-0"/>
        </operations>
      </primitive>
      <primitive id="pg_ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="pg_ip-instance_attributes">
          <nvpair name="ip" value="10.20.0.60" id="pg_ip-instance_attributes-ip"/>
          <nvpair name="cidr_netmask" value="24" id="pg_ip-instance_attributes-cidr_netmask"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="120" id="pg_ip-monitor-120"/>
        </operations>
      </primitive>
      <primitive id="ledger_ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ledger_ip-instance_attributes">
          <nvpair name="ip" value="192.168.10.61" id="ledger_ip-instance_attributes-ip"/>
          <nvpair name="cidr_netmask" value="24" id="ledger_ip-instance_attributes-cidr_netmask"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="120" id="ledger_ip-monitor-120"/>
        </operations>
      </primitive>
      <primitive id="licsrv" class="ocf" provider="books" type="app">
        <operations>
          <op name="monitor" interval="30" id="licsrv-monitor-30"/>
        </operations>
      </primitive>
      <primitive id="reports" class="ocf" provider="books" type="app">
        <instance_attributes id="reports-instance_attributes">
          <nvpair name="conf" value="/etc/site/reports.ini" id="reports-instance_attributes-conf"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="30" id="reports-monitor-30"/>
        </operations>
      </primitive>
      <primitive id="mailer" class="ocf" provider="books" type="app">
        <operations>
          <op name="monitor" interval="10" id="mailer-monitor-10"/>
        </operations>
      </primitive>
      <primitive id="fax" class="ocf" provider="books" type="app">
        <operations>
          <op name="monitor" interval="30" id="fax-monitor-30"/>
        </operations>
        <meta_attributes id="fax-meta_attributes">
          <nvpair id="fax-meta_attributes-is-managed" name="is-managed" value="false"/>
        </meta_attributes>
      </primitive>
      <primitive id="oldcrm" class="ocf" provider="books" type="app">
        <operations>
          <op name="monitor" interval="30" id="oldcrm-monitor-30"/>
        </operations>
        <meta_attributes id="oldcrm-meta_attributes">
          <nvpair name="target-role" value="Stopped" id="oldcrm-meta_attributes-target-role"/>
        </meta_attributes>
      </primitive>
      <group id="g_web">
        <primitive id="web_ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="web_ip-instance_attributes">
            <nvpair name="ip" value="192.168.10.62" id="web_ip-instance_attributes-ip"/>
            <nvpair name="cidr_netmask" value="24" id="web_ip-instance_attributes-cidr_netmask"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="120" id="web_ip-monitor-120"/>
          </operations>
        </primitive>
        <primitive id="queue" class="ocf" provider="books" type="app">
          <instance_attributes id="queue-instance_attributes">
            <nvpair name="drain" value="4" id="queue-instance_attributes-drain"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="30" id="queue-monitor-30"/>
            <op name="stop" timeout="300" interval="0" id="queue-stop-0"/>
          </operations>
          <utilization id="queue-utilization">
            <nvpair name="cpu" value="2" id="queue-utilization-cpu"/>
          </utilization>
        </primitive>
        <primitive id="portal" class="systemd" type="portal">
          <operations>
            <op name="monitor" interval="60" id="portal-monitor-60"/>
          </operations>
        </primitive>
      </group>
      <clone id="ms_pg">
        <meta_attributes id="ms_pg-meta_attributes">
          <nvpair name="promotable" value="true" id="ms_pg-meta_attributes-promotable"/>
          <nvpair name="notify" value="true" id="ms_pg-meta_attributes-notify"/>
          <nvpair name="clone-max" value="2" id="ms_pg-meta_attributes-clone-max"/>
        </meta_attributes>
        <primitive id="pgsql" class="ocf" provider="heartbeat" type="pgsql">
          <instance_attributes id="pgsql-instance_attributes">
            <nvpair name="pgctl" value="/usr/lib/postgresql/15/bin/pg_ctl" id="pgsql-instance_attributes-pgctl"/>
            <nvpair name="psql" value="/usr/lib/postgresql/15/bin/psql" id="pgsql-instance_attributes-psql"/>
            <nvpair name="pgdata" value="/srv/pg/data" id="pgsql-instance_attributes-pgdata"/>
            <nvpair name="tmpdir" value="/srv/pg/tmp" id="pgsql-instance_attributes-tmpdir"/>
            <nvpair name="socketdir" value="/tmp" id="pgsql-instance_attributes-socketdir"/>
            <nvpair name="rep_mode" value="sync" id="pgsql-instance_attributes-rep_mode"/>
            <nvpair name="node_list" value="node1 node2" id="pgsql-instance_attributes-node_list"/>
            <nvpair name="master_ip" value="10.20.0.60" id="pgsql-instance_attributes-master_ip"/>
            <nvpair name="restore_command" value="false" id="pgsql-instance_attributes-restore_command"/>
            <nvpair name="xlog_check_count" value="1" id="pgsql-instance_attributes-xlog_check_count"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="9" timeout="120" id="pgsql-monitor-9"/>
            <op name="monitor" interval="8" role="Promoted" timeout="120" id="pgsql-monitor-8"/>
          </operations>
        </primitive>
      </clone>
      <clone id="ms_ledger">
        <meta_attributes id="ms_ledger-meta_attributes">
          <nvpair name="promotable" value="true" id="ms_ledger-meta_attributes-promotable"/>
          <nvpair name="clone-max" value="2" id="ms_ledger-meta_attributes-clone-max"/>
          <nvpair name="interleave" value="true" id="ms_ledger-meta_attributes-interleave"/>
        </meta_attributes>
        <primitive id="ledger" class="ocf" provider="books" type="ledger">
          <instance_attributes id="ledger-instance_attributes">
            <nvpair name="SID" value="LED" id="ledger-instance_attributes-SID"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="15" role="Promoted" id="ledger-monitor-15"/>
            <op name="monitor" interval="5" role="Unpromoted" id="ledger-monitor-5"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="l-st-1" rsc="st-1" score="-INFINITY" node="node1"/>
      <rsc_location id="l-st-2" rsc="st-2" score="-INFINITY" node="node2"/>
      <rsc_colocation id="c_pg" score="INFINITY" rsc="pg_ip" with-rsc="ms_pg" with-rsc-role="Promoted"/>
      <rsc_order id="o_pg" kind="Mandatory" symmetrical="false" first="ms_pg" first-action="promote" then="pg_ip" then-action="start"/>
      <rsc_colocation id="c_ledger" score="2000" rsc="ledger_ip" rsc-role="Started" with-rsc="ms_ledger" with-rsc-role="Promoted"/>
      <rsc_location id="l_dongle" rsc="licsrv">
        <rule score="-INFINITY" id="l_dongle-rule">
          <expression operation="not_defined" attribute="dongle" id="l_dongle-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_location id="l_night" rsc="reports">
        <rule score="50" id="l_night-rule">
          <expression operation="eq" attribute="room" value="west" id="l_night-rule-expression"/>
          <date_expression operation="date_spec" id="l_night-rule-expression-0">
            <date_spec hours="0-5" id="l_night-rule-expression-0-date_spec"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="cli-ban-mailer-on-node1" rsc="mailer" role="Started" node="node1" score="-INFINITY"/>
      <rsc_location id="cli-prefer-g_web" rsc="g_web" role="Started" node="node1" score="INFINITY"/>
      <rsc_location id="cli-ban-reports-on-node2" rsc="reports" role="Started">
        <rule id="cli-ban-reports-on-node2-rule" score="-INFINITY" boolean-op="and">
          <expression id="cli-ban-reports-on-node2-expr" attribute="#uname" operation="eq" value="node2" type="string"/>
          <date_expression id="cli-ban-reports-on-node2-lifetime" operation="lt" end="2026-12-30 18:11:33Z"/>
        </rule>
      </rsc_location>
    </constraints>
    <tags>
      <tag id="office">
        <obj_ref id="reports"/>
        <obj_ref id="mailer"/>
      </tag>
    </tags>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="1000" id="rsc-options-resource-stickiness"/>
        <nvpair name="migration-threshold" value="5" id="rsc-options-migration-threshold"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-options">
        <nvpair name="timeout" value="120" id="op-options-timeout"/>
      </meta_attributes>
    </op_defaults>
    <acls>
      <acl_role id="watcher">
        <acl_permission kind="read" xpath="/cib" id="watcher-0"/>
      </acl_role>
      <acl_target id="nagios">
        <role id="watcher"/>
      </acl_target>
    </acls>
    <alerts>
      <alert id="page" path="/usr/local/bin/page-oncall">
        <select>
          <select_fencing/>
          <select_nodes/>
        </select>
        <recipient id="page-recipient-1" value="oncall@example.com"/>
      </alert>
    </alerts>
  </configuration>
  <status>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="pg_ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="pg_ip_last_0" operation_key="pg_ip_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="17:1:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;17:1:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1798654269" exec-time="226" queue-time="0" op-digest="3b1128051e1b8b2d1cd5199f6f0039fa"/>
          </lrm_resource>
          <lrm_resource id="ledger_ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="ledger_ip_last_0" operation_key="ledger_ip_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="18:1:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;18:1:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1798654269" exec-time="208" queue-time="0" op-digest="3d022a5264e6e7e669d161add7f6c730"/>
          </lrm_resource>
          <lrm_resource id="reports" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="reports_last_0" operation_key="reports_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="81:9:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;81:9:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="75" rc-code="0" op-status="0" interval="0" last-rc-change="1798654288" exec-time="5" queue-time="0" op-digest="61551999529fb07baff7c61981217180"/>
            <lrm_rsc_op id="reports_monitor_30000" operation_key="reports_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="34:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;34:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="27" rc-code="0" op-status="0" interval="30000" last-rc-change="1798654269" exec-time="9" queue-time="0" op-digest="b69430ce53ecbf3dc5188f2e5677b18a"/>
          </lrm_resource>
          <lrm_resource id="mailer" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="mailer_last_0" operation_key="mailer_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="43:12:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;43:12:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="80" rc-code="0" op-status="0" interval="0" last-rc-change="1798654290" exec-time="4" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="mailer_monitor_10000" operation_key="mailer_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="1:12:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;1:12:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="81" rc-code="0" op-status="0" interval="10000" last-rc-change="1798654290" exec-time="7" queue-time="0" op-digest="0e121d086272acfe9236910e5fe2e8cd"/>
            <lrm_rsc_op id="mailer_last_failure_0" operation_key="mailer_asyncmon_0" operation="asyncmon" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="78:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:1;78:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated failure" on_node="node2" call-id="78" rc-code="1" op-status="0" interval="0" last-rc-change="1798654290" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="fax" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="fax_last_0" operation_key="fax_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="37:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;37:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="44" rc-code="0" op-status="0" interval="0" last-rc-change="1798654270" exec-time="15" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fax_monitor_30000" operation_key="fax_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="38:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;38:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="45" rc-code="0" op-status="0" interval="30000" last-rc-change="1798654270" exec-time="12" queue-time="0" op-digest="0e121d086272acfe9236910e5fe2e8cd"/>
          </lrm_resource>
          <lrm_resource id="oldcrm" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="oldcrm_last_0" operation_key="oldcrm_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="22:1:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;22:1:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="26" rc-code="7" op-status="0" interval="0" last-rc-change="1798654269" exec-time="16" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web_ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web_ip_last_0" operation_key="web_ip_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="23:1:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;23:1:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="31" rc-code="7" op-status="0" interval="0" last-rc-change="1798654269" exec-time="212" queue-time="0" op-digest="aa03c09bbd18197331a9f17be437910d"/>
          </lrm_resource>
          <lrm_resource id="queue" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="queue_last_0" operation_key="queue_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="24:1:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;24:1:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="35" rc-code="7" op-status="0" interval="0" last-rc-change="1798654269" exec-time="14" queue-time="0" op-digest="c47977037f1e4f15b021463be802c34a"/>
          </lrm_resource>
          <lrm_resource id="portal" type="portal" class="systemd">
            <lrm_rsc_op id="portal_last_0" operation_key="portal_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="25:1:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;25:1:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="39" rc-code="7" op-status="0" interval="0" last-rc-change="1798654269" exec-time="7" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="ledger" type="ledger" class="ocf" provider="books">
            <lrm_rsc_op id="ledger_last_0" operation_key="ledger_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="79:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;79:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="64" rc-code="0" op-status="0" interval="0" last-rc-change="1798654271" exec-time="336" queue-time="0" op-digest="6761ed2b0d6acc0caf3461cc2f5a5227"/>
            <lrm_rsc_op id="ledger_monitor_5000" operation_key="ledger_monitor_5000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="63:2:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;63:2:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="69" rc-code="0" op-status="0" interval="5000" last-rc-change="1798654273" exec-time="40" queue-time="0" op-digest="045b718b577c4da59e44b668f4f1714d"/>
          </lrm_resource>
          <lrm_resource id="pgsql" type="pgsql" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="pgsql_last_0" operation_key="pgsql_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="51:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;51:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="65" rc-code="0" op-status="0" interval="0" last-rc-change="1798654271" exec-time="1133" queue-time="0" op-digest="2b83d661af969321087e4cae321153dd"/>
            <lrm_rsc_op id="pgsql_monitor_9000" operation_key="pgsql_monitor_9000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="33:2:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;33:2:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="68" rc-code="0" op-status="0" interval="9000" last-rc-change="1798654273" exec-time="647" queue-time="0" op-digest="dad1a17bf747b1fcfe0b93d68cff35f3"/>
          </lrm_resource>
          <lrm_resource id="licsrv" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="licsrv_last_0" operation_key="licsrv_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="29:1:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;29:1:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="58" rc-code="7" op-status="0" interval="0" last-rc-change="1798654270" exec-time="7" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="st-2" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="st-2_last_0" operation_key="st-2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="28:1:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;28:1:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="62" rc-code="7" op-status="0" interval="0" last-rc-change="1798654270" exec-time="25" queue-time="0" op-digest="bba7a0b8c74c5eff196d3e454e5813c5" op-secure-params="  password passwd  " op-secure-digest="dc8e60339c730796ddddfc870044b226"/>
          </lrm_resource>
          <lrm_resource id="st-1" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="st-1_last_0" operation_key="st-1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="79:3:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;79:3:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="70" rc-code="0" op-status="0" interval="0" last-rc-change="1798654274" exec-time="179" queue-time="0" op-digest="eb894ec992bae6f675963127b16afebe" op-secure-params="  password passwd  " op-secure-digest="1cc7c0ae5ba8d719d7a7605f533546cc"/>
            <lrm_rsc_op id="st-1_monitor_3600000" operation_key="st-1_monitor_3600000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="80:3:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;80:3:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node2" call-id="71" rc-code="0" op-status="0" interval="3600000" last-rc-change="1798654274" exec-time="201" queue-time="0" op-digest="74b58c8c76a14cd51380d80eb9be5f38" op-secure-params="  password passwd  " op-secure-digest="fe56a32cf9878f1404d92b473053f34b"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-2-master-ledger" name="master-ledger" value="100"/>
          <nvpair id="status-2-pgsql-status" name="pgsql-status" value="HS:sync"/>
          <nvpair id="status-2-master-pgsql" name="master-pgsql" value="100"/>
          <nvpair id="status-2-last-failure-mailer.asyncmon_0" name="last-failure-mailer#asyncmon_0" value="1798654290"/>
          <nvpair id="status-2-fail-count-mailer.asyncmon_0" name="fail-count-mailer#asyncmon_0" value="2"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="pg_ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="pg_ip_last_0" operation_key="pg_ip_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="83:5:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;83:5:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="84" rc-code="0" op-status="0" interval="0" last-rc-change="1798654285" exec-time="118" queue-time="0" op-digest="3b1128051e1b8b2d1cd5199f6f0039fa"/>
            <lrm_rsc_op id="pg_ip_monitor_120000" operation_key="pg_ip_monitor_120000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="84:5:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;84:5:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="85" rc-code="0" op-status="0" interval="120000" last-rc-change="1798654285" exec-time="64" queue-time="0" op-digest="c661b713279bedd00847fbe021d98e10"/>
          </lrm_resource>
          <lrm_resource id="ledger_ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="ledger_ip_last_0" operation_key="ledger_ip_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="31:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;31:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="18" rc-code="0" op-status="0" interval="0" last-rc-change="1798654269" exec-time="341" queue-time="0" op-digest="3d022a5264e6e7e669d161add7f6c730"/>
            <lrm_rsc_op id="ledger_ip_monitor_120000" operation_key="ledger_ip_monitor_120000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="32:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;32:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="33" rc-code="0" op-status="0" interval="120000" last-rc-change="1798654270" exec-time="194" queue-time="0" op-digest="6b645fad727bdc8008d5cdb8b215311d"/>
          </lrm_resource>
          <lrm_resource id="reports" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="reports_last_0" operation_key="reports_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="82:9:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;82:9:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="88" rc-code="0" op-status="0" interval="0" last-rc-change="1798654288" exec-time="8" queue-time="0" op-digest="61551999529fb07baff7c61981217180"/>
            <lrm_rsc_op id="reports_monitor_30000" operation_key="reports_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="83:9:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;83:9:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="89" rc-code="0" op-status="0" interval="30000" last-rc-change="1798654288" exec-time="4" queue-time="0" op-digest="b69430ce53ecbf3dc5188f2e5677b18a"/>
          </lrm_resource>
          <lrm_resource id="mailer" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="mailer_last_0" operation_key="mailer_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="84:7:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;84:7:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="87" rc-code="0" op-status="0" interval="0" last-rc-change="1798654288" exec-time="15" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="mailer_monitor_10000" operation_key="mailer_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="36:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;36:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="20" rc-code="0" op-status="0" interval="10000" last-rc-change="1798654269" exec-time="16" queue-time="0" op-digest="0e121d086272acfe9236910e5fe2e8cd"/>
          </lrm_resource>
          <lrm_resource id="fax" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="fax_last_0" operation_key="fax_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:1:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;7:1:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="24" rc-code="7" op-status="0" interval="0" last-rc-change="1798654269" exec-time="22" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="oldcrm" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="oldcrm_last_0" operation_key="oldcrm_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:1:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;8:1:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="28" rc-code="7" op-status="0" interval="0" last-rc-change="1798654269" exec-time="14" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web_ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web_ip_last_0" operation_key="web_ip_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="39:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;39:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="34" rc-code="0" op-status="0" interval="0" last-rc-change="1798654270" exec-time="360" queue-time="0" op-digest="aa03c09bbd18197331a9f17be437910d"/>
            <lrm_rsc_op id="web_ip_monitor_120000" operation_key="web_ip_monitor_120000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="40:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;40:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="48" rc-code="0" op-status="0" interval="120000" last-rc-change="1798654270" exec-time="170" queue-time="0" op-digest="93e8df471ce8bc3c760137d2c878c7fb"/>
          </lrm_resource>
          <lrm_resource id="queue" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="queue_last_0" operation_key="queue_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="41:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;41:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="49" rc-code="0" op-status="0" interval="0" last-rc-change="1798654270" exec-time="15" queue-time="0" op-digest="c47977037f1e4f15b021463be802c34a"/>
            <lrm_rsc_op id="queue_monitor_30000" operation_key="queue_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="42:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;42:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="50" rc-code="0" op-status="0" interval="30000" last-rc-change="1798654270" exec-time="13" queue-time="0" op-digest="74702a0e9c6b48f19495f445dd1fbe38"/>
          </lrm_resource>
          <lrm_resource id="portal" type="portal" class="systemd">
            <lrm_rsc_op id="portal_last_0" operation_key="portal_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="43:1:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;43:1:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="51" rc-code="0" op-status="0" interval="0" last-rc-change="1798654273" exec-time="2662" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="portal_monitor_60000" operation_key="portal_monitor_60000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="18:2:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;18:2:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="59" rc-code="0" op-status="0" interval="60000" last-rc-change="1798654273" exec-time="0" queue-time="0" op-digest="0e121d086272acfe9236910e5fe2e8cd"/>
          </lrm_resource>
          <lrm_resource id="pgsql" type="pgsql" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="pgsql_last_0" operation_key="pgsql_promote_0" operation="promote" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="45:4:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;45:4:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="81" rc-code="0" op-status="0" interval="0" last-rc-change="1798654284" exec-time="756" queue-time="0" op-digest="2b83d661af969321087e4cae321153dd"/>
            <lrm_rsc_op id="pgsql_monitor_8000" operation_key="pgsql_monitor_8000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="46:5:8:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:8;46:5:8:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="83" rc-code="8" op-status="0" interval="8000" last-rc-change="1798654288" exec-time="3098" queue-time="0" op-digest="dad1a17bf747b1fcfe0b93d68cff35f3"/>
          </lrm_resource>
          <lrm_resource id="ledger" type="ledger" class="ocf" provider="books">
            <lrm_rsc_op id="ledger_last_0" operation_key="ledger_promote_0" operation="promote" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="78:15:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;78:15:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="91" rc-code="0" op-status="0" interval="0" last-rc-change="1798654295" exec-time="87" queue-time="0" op-digest="6761ed2b0d6acc0caf3461cc2f5a5227"/>
            <lrm_rsc_op id="ledger_monitor_15000" operation_key="ledger_monitor_15000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="79:16:8:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:8;79:16:8:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="92" rc-code="8" op-status="0" interval="15000" last-rc-change="1798654296" exec-time="28" queue-time="0" op-digest="045b718b577c4da59e44b668f4f1714d"/>
          </lrm_resource>
          <lrm_resource id="licsrv" type="app" class="ocf" provider="books">
            <lrm_rsc_op id="licsrv_last_0" operation_key="licsrv_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="77:3:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;77:3:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="70" rc-code="0" op-status="0" interval="0" last-rc-change="1798654274" exec-time="9" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="licsrv_monitor_30000" operation_key="licsrv_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="78:3:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;78:3:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="71" rc-code="0" op-status="0" interval="30000" last-rc-change="1798654274" exec-time="5" queue-time="0" op-digest="0e121d086272acfe9236910e5fe2e8cd"/>
          </lrm_resource>
          <lrm_resource id="st-2" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="st-2_last_0" operation_key="st-2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="75:3:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;75:3:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="77" rc-code="0" op-status="0" interval="0" last-rc-change="1798654274" exec-time="194" queue-time="0" op-digest="bba7a0b8c74c5eff196d3e454e5813c5" op-secure-params="  password passwd  " op-secure-digest="dc8e60339c730796ddddfc870044b226"/>
            <lrm_rsc_op id="st-2_monitor_3600000" operation_key="st-2_monitor_3600000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="76:3:0:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:0;76:3:0:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="78" rc-code="0" op-status="0" interval="3600000" last-rc-change="1798654274" exec-time="168" queue-time="0" op-digest="7e80c87868a08666ed9cbe0c8c41721e" op-secure-params="  password passwd  " op-secure-digest="50a441c3303d109d478b1b656ef4afa2"/>
          </lrm_resource>
          <lrm_resource id="st-1" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="st-1_last_0" operation_key="st-1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="15:3:7:35c12857-375c-438e-babd-1280125012f5" transition-magic="0:7;15:3:7:35c12857-375c-438e-babd-1280125012f5" exit-reason="" on_node="node1" call-id="76" rc-code="7" op-status="0" interval="0" last-rc-change="1798654274" exec-time="0" queue-time="0" op-digest="eb894ec992bae6f675963127b16afebe" op-secure-params="  password passwd  " op-secure-digest="1cc7c0ae5ba8d719d7a7605f533546cc"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-1-pgsql-status" name="pgsql-status" value="PRI"/>
          <nvpair id="status-1-master-pgsql" name="master-pgsql" value="1000"/>
          <nvpair id="status-1-master-ledger" name="master-ledger" value="150"/>
          <nvpair id="status-1-pgsql-master-baseline" name="pgsql-master-baseline" value="0000000000816F78"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
