<cib validate-with="pacemaker-3.7" crm_feature_set="3.13.0" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="san"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="a.example.com"/>
      <node id="2" uname="b.example.com"/>
      <node id="3" uname="c.example.com"/>
    </nodes>
    <resources>
      <primitive id="scsi" class="stonith" type="fence_scsi">
        <instance_attributes id="scsi-instance_attributes">
          <nvpair id="scsi-instance_attributes-devices" name="devices" value="/dev/mapper/mpatha,/dev/mapper/mpathb"/>
          <nvpair id="scsi-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="a.example.com b.example.com c.example.com"/>
        </instance_attributes>
        <meta_attributes id="scsi-meta_attributes">
          <nvpair id="scsi-meta_attributes-provides" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="scsi-monitor-interval-60s" name="monitor" interval="60s" timeout="20s"/>
        </operations>
      </primitive>
      <clone id="locking-clone">
        <meta_attributes id="locking-clone-meta_attributes">
          <nvpair id="locking-clone-meta_attributes-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <group id="locking">
          <primitive id="dlm-2" class="ocf" provider="pacemaker" type="controld">
            <operations>
              <op id="dlm-2-start-interval-0s" name="start" interval="0s" timeout="90s"/>
              <op id="dlm-2-stop-interval-0s" name="stop" interval="0s" timeout="100s"/>
              <op id="dlm-2-monitor-interval-30s" name="monitor" interval="30s" timeout="20s" on-fail="fence"/>
            </operations>
          </primitive>
          <primitive id="lvmlockd" class="ocf" provider="heartbeat" type="lvmlockd">
            <operations>
              <op id="lvmlockd-start-interval-0s" name="start" interval="0s" timeout="90s"/>
              <op id="lvmlockd-stop-interval-0s" name="stop" interval="0s" timeout="90s"/>
              <op id="lvmlockd-monitor-interval-30s" name="monitor" interval="30s" timeout="90s" on-fail="fence"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <clone id="guests-clone">
        <meta_attributes id="guests-clone-meta_attributes">
          <nvpair id="guests-clone-meta_attributes-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="guests" class="ocf" provider="heartbeat" type="LVM-activate">
          <instance_attributes id="guests-instance_attributes">
            <nvpair id="guests-instance_attributes-vgname" name="vgname" value="guests"/>
            <nvpair id="guests-instance_attributes-activation_mode" name="activation_mode" value="shared"/>
            <nvpair id="guests-instance_attributes-vg_access_mode" name="vg_access_mode" value="lvmlockd"/>
          </instance_attributes>
          <operations>
            <op id="guests-start-interval-0s" name="start" interval="0s" timeout="90s"/>
            <op id="guests-stop-interval-0s" name="stop" interval="0s" timeout="90s"/>
            <op id="guests-monitor-interval-30s" name="monitor" interval="30s" timeout="90s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="shared-fs-clone">
        <meta_attributes id="shared-fs-clone-meta_attributes">
          <nvpair id="shared-fs-clone-meta_attributes-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="shared-fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="shared-fs-instance_attributes">
            <nvpair id="shared-fs-instance_attributes-device" name="device" value="/dev/guests/lv_shared"/>
            <nvpair id="shared-fs-instance_attributes-directory" name="directory" value="/shared"/>
            <nvpair id="shared-fs-instance_attributes-fstype" name="fstype" value="gfs2"/>
            <nvpair id="shared-fs-instance_attributes-options" name="options" value="noatime"/>
          </instance_attributes>
          <operations>
            <op id="shared-fs-start-interval-0s" name="start" interval="0s" timeout="60s"/>
            <op id="shared-fs-stop-interval-0s" name="stop" interval="0s" timeout="60s"/>
            <op id="shared-fs-monitor-interval-20s" name="monitor" interval="20s" timeout="40s" on-fail="fence"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="dlm" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="dlm-instance_attributes">
          <nvpair id="dlm-instance_attributes-config" name="config" value="/shared/definitions/dlm.xml"/>
          <nvpair id="dlm-instance_attributes-hypervisor" name="hypervisor" value="qemu:///system"/>
          <nvpair id="dlm-instance_attributes-migration_transport" name="migration_transport" value="ssh"/>
          <nvpair id="dlm-instance_attributes-migration_network_suffix" name="migration_network_suffix" value="-mn"/>
        </instance_attributes>
        <meta_attributes id="dlm-meta_attributes">
          <nvpair id="dlm-meta_attributes-allow-migrate" name="allow-migrate" value="true"/>
          <nvpair id="dlm-meta_attributes-resource-stickiness" name="resource-stickiness" value="1000"/>
        </meta_attributes>
        <operations>
          <op id="dlm-start-interval-0s" name="start" interval="0s" timeout="90s"/>
          <op id="dlm-stop-interval-0s" name="stop" interval="0s" timeout="300s"/>
          <op id="dlm-migrate_to-interval-0s" name="migrate_to" interval="0s" timeout="600s"/>
          <op id="dlm-migrate_from-interval-0s" name="migrate_from" interval="0s" timeout="60s"/>
          <op id="dlm-monitor-interval-10s" name="monitor" interval="10s" timeout="30s"/>
        </operations>
      </primitive>
      <group id="sql">
        <meta_attributes id="sql-meta_attributes">
          <nvpair id="sql-meta_attributes-resource-stickiness" name="resource-stickiness" value="1"/>
        </meta_attributes>
        <primitive id="sql-lvm" class="ocf" provider="heartbeat" type="LVM-activate">
          <instance_attributes id="sql-lvm-instance_attributes">
            <nvpair id="sql-lvm-instance_attributes-vgname" name="vgname" value="sql"/>
            <nvpair id="sql-lvm-instance_attributes-vg_access_mode" name="vg_access_mode" value="system_id"/>
          </instance_attributes>
          <operations>
            <op id="sql-lvm-start-interval-0s" name="start" interval="0s" timeout="90s"/>
            <op id="sql-lvm-stop-interval-0s" name="stop" interval="0s" timeout="90s"/>
            <op id="sql-lvm-monitor-interval-30s" name="monitor" interval="30s" timeout="90s"/>
          </operations>
        </primitive>
        <primitive id="sql-fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="sql-fs-instance_attributes">
            <nvpair id="sql-fs-instance_attributes-device" name="device" value="/dev/sql/data"/>
            <nvpair id="sql-fs-instance_attributes-directory" name="directory" value="/var/lib/mysql"/>
            <nvpair id="sql-fs-instance_attributes-fstype" name="fstype" value="ext4"/>
          </instance_attributes>
          <operations>
            <op id="sql-fs-start-interval-0s" name="start" interval="0s" timeout="60s"/>
            <op id="sql-fs-stop-interval-0s" name="stop" interval="0s" timeout="60s"/>
            <op id="sql-fs-monitor-interval-20s" name="monitor" interval="20s" timeout="40s"/>
          </operations>
        </primitive>
        <primitive id="sql-mysql" class="ocf" provider="heartbeat" type="mysql">
          <instance_attributes id="sql-mysql-instance_attributes">
            <nvpair id="sql-mysql-instance_attributes-datadir" name="datadir" value="/var/lib/mysql"/>
          </instance_attributes>
          <operations>
            <op id="sql-mysql-start-interval-0s" name="start" interval="0s" timeout="120s"/>
            <op id="sql-mysql-stop-interval-0s" name="stop" interval="0s" timeout="120s"/>
            <op id="sql-mysql-monitor-interval-20s" name="monitor" interval="20s" timeout="30s"/>
          </operations>
        </primitive>
      </group>
      <clone id="smb_a-clone">
        <meta_attributes id="smb_a-clone-meta_attributes">
          <nvpair id="smb_a-clone-meta_attributes-clone-max" name="clone-max" value="2"/>
          <nvpair id="smb_a-clone-meta_attributes-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <group id="smb_a">
          <primitive id="smb" class="systemd" type="smb">
            <operations>
              <op id="smb-start-interval-0s" name="start" interval="0s" timeout="100s"/>
              <op id="smb-stop-interval-0s" name="stop" interval="0s" timeout="100s"/>
              <op id="smb-monitor-interval-60s" name="monitor" interval="60s" timeout="100s"/>
            </operations>
          </primitive>
        </group>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="order-locking-clone-guests-clone" first="locking-clone" first-action="start" then="guests-clone" then-action="start"/>
      <rsc_colocation id="colocation-guests-clone-locking-clone" rsc="guests-clone" with-rsc="locking-clone" score="INFINITY"/>
      <rsc_order id="order-guests-clone-shared-fs-clone" first="guests-clone" first-action="start" then="shared-fs-clone" then-action="start"/>
      <rsc_order id="order-locking-clone-shared-fs-clone" first="locking-clone" first-action="start" then="shared-fs-clone" then-action="start"/>
      <rsc_colocation id="colocation-shared-fs-clone-guests-clone" rsc="shared-fs-clone" with-rsc="guests-clone" score="INFINITY"/>
      <rsc_colocation id="colocation-shared-fs-clone-locking-clone" rsc="shared-fs-clone" with-rsc="locking-clone" score="INFINITY"/>
      <rsc_order id="order-guests-clone-dlm" first="guests-clone" first-action="start" then="dlm" then-action="start"/>
      <rsc_colocation id="colocation-dlm-guests-clone" rsc="dlm" with-rsc="guests-clone" score="INFINITY"/>
      <rsc_order id="order-shared-fs-clone-dlm" first="shared-fs-clone" first-action="start" then="dlm" then-action="start"/>
      <rsc_colocation id="colocation-dlm-shared-fs-clone" rsc="dlm" with-rsc="shared-fs-clone" score="INFINITY"/>
      <rsc_location id="location-smb_a-clone-c" rsc="smb_a-clone" node="c.example.com" score="-INFINITY" resource-discovery="never"/>
      <rsc_order id="order-shared-fs-clone-smb_a-clone" first="shared-fs-clone" first-action="start" then="smb_a-clone" then-action="start"/>
      <rsc_colocation id="colocation-smb_a-clone-shared-fs-clone" rsc="smb_a-clone" with-rsc="shared-fs-clone" score="INFINITY"/>
      <rsc_location id="location-dlm-c" rsc="dlm" node="c.example.com" score="100"/>
      <rsc_location id="location-sql-a" rsc="sql" node="a.example.com" score="100"/>
      <rsc_location id="location-sql-b" rsc="sql" node="b.example.com" score="100"/>
      <rsc_location id="location-sql-c" rsc="sql" node="c.example.com" score="-INFINITY" resource-discovery="never"/>
    </constraints>
    <fencing-topology>
      <fencing-level id="fl-a-1" target="a.example.com" index="1" devices="scsi"/>
      <fencing-level id="fl-b-1" target="b.example.com" index="1" devices="scsi"/>
      <fencing-level id="fl-c-1" target="c.example.com" index="1" devices="scsi"/>
    </fencing-topology>
  </configuration>
  <status/>
</cib>
