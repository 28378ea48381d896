<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="31" num_updates="4" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="shop"/>
        <nvpair id="cib-bootstrap-options-stonith-timeout" name="stonith-timeout" value="90s"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="web1.example.org">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="A"/>
        </instance_attributes>
      </node>
      <node id="2" uname="web2.example.org"/>
    </nodes>
    <resources>
      <primitive id="ipmi-web1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="ipmi-web1-instance_attributes">
          <nvpair id="ipmi-web1-instance_attributes-ip" name="ip" value="192.0.2.11"/>
          <nvpair id="ipmi-web1-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="ipmi-web1-instance_attributes-password" name="password" value="s3cret &amp; more"/>
          <nvpair id="ipmi-web1-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="web1.example.org"/>
          <nvpair id="ipmi-web1-instance_attributes-username" name="username" value="admin"/>
        </instance_attributes>
        <operations>
          <op id="ipmi-web1-monitor-interval-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="ipmi-web2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="ipmi-web2-instance_attributes">
          <nvpair id="ipmi-web2-instance_attributes-ip" name="ip" value="192.0.2.12"/>
          <nvpair id="ipmi-web2-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="ipmi-web2-instance_attributes-password" name="password" value="s3cret &amp; more"/>
          <nvpair id="ipmi-web2-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="web2.example.org"/>
          <nvpair id="ipmi-web2-instance_attributes-username" name="username" value="admin"/>
        </instance_attributes>
        <operations>
          <op id="ipmi-web2-monitor-interval-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <!-- The web shop -->
      <group id="web">
        <primitive id="VirtualIP" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="VirtualIP-instance_attributes">
            <nvpair id="VirtualIP-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="VirtualIP-instance_attributes-ip" name="ip" value="192.0.2.80"/>
          </instance_attributes>
          <operations>
            <op id="VirtualIP-monitor-interval-30s" name="monitor" interval="30s" timeout="20s"/>
            <op id="VirtualIP-start-interval-0s" name="start" interval="0s" timeout="20s"/>
            <op id="VirtualIP-stop-interval-0s" name="stop" interval="0s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="haproxy" class="systemd" type="haproxy">
          <operations>
            <op id="haproxy-start-interval-0s" name="start" interval="0s" timeout="100s"/>
            <op id="haproxy-stop-interval-0s" name="stop" interval="0s" timeout="100s"/>
            <op id="haproxy-monitor-interval-60s" name="monitor" interval="60s" timeout="100s"/>
          </operations>
        </primitive>
      </group>
      <clone id="ping-clone">
        <primitive id="ping" class="ocf" provider="pacemaker" type="ping">
          <instance_attributes id="ping-instance_attributes">
            <nvpair id="ping-instance_attributes-host_list" name="host_list" value="192.0.2.254"/>
          </instance_attributes>
          <operations>
            <op id="ping-monitor-interval-10s" name="monitor" interval="10s" timeout="60s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="connected" rsc="web">
        <rule id="connected-rule" score="-INFINITY">
          <expression id="connected-rule-expr" attribute="pingd" operation="lt" value="1"/>
        </rule>
      </rsc_location>
      <rsc_order id="ping-first" kind="Optional">
        <resource_set id="ping-first_set">
          <resource_ref id="ping-clone"/>
          <resource_ref id="web"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <tags>
      <tag id="public">
        <obj_ref id="web"/>
      </tag>
    </tags>
    <alerts>
      <alert id="mail" path="/usr/share/pacemaker/alerts/alert_smtp.sh">
        <recipient id="mail-recipient" value="ops@example.org"/>
      </alert>
    </alerts>
    <acls>
      <acl_role id="watch">
        <acl_permission id="watch-read" kind="read" xpath="/cib"/>
      </acl_role>
      <acl_target id="nagios">
        <role id="watch"/>
      </acl_target>
    </acls>
  </configuration>
  <status>
    <node_state id="1" uname="web1.example.org" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
