<constraints>
  <rsc_location id="location-ipmi_an01" rsc="ipmi_an01" node="an-node01.alteeve.com" score="-INFINITY"/>
  <rsc_location id="location-ipmi_an02" rsc="ipmi_an02" node="an-node02.alteeve.com" score="-INFINITY"/>
  <rsc_order id="order-drbd-r0-clone-shared-clone" first="drbd-r0-clone" first-action="promote" then="shared-clone" then-action="start"/>
  <rsc_order id="order-locking-clone-shared-clone" first="locking-clone" first-action="start" then="shared-clone" then-action="start"/>
  <rsc_colocation id="colocation-shared-clone-drbd-r0-clone" rsc="shared-clone" with-rsc="drbd-r0-clone" with-rsc-role="Promoted" score="INFINITY"/>
  <rsc_colocation id="colocation-shared-clone-locking-clone" rsc="shared-clone" with-rsc="locking-clone" score="INFINITY"/>
  <rsc_order id="order-drbd-r1-clone-an1-vg0-clone" first="drbd-r1-clone" first-action="promote" then="an1-vg0-clone" then-action="start"/>
  <rsc_order id="order-locking-clone-an1-vg0-clone" first="locking-clone" first-action="start" then="an1-vg0-clone" then-action="start"/>
  <rsc_colocation id="colocation-an1-vg0-clone-drbd-r1-clone" rsc="an1-vg0-clone" with-rsc="drbd-r1-clone" with-rsc-role="Promoted" score="INFINITY"/>
  <rsc_colocation id="colocation-an1-vg0-clone-locking-clone" rsc="an1-vg0-clone" with-rsc="locking-clone" score="INFINITY"/>
  <rsc_order id="order-drbd-r2-clone-an2-vg0-clone" first="drbd-r2-clone" first-action="promote" then="an2-vg0-clone" then-action="start"/>
  <rsc_order id="order-locking-clone-an2-vg0-clone" first="locking-clone" first-action="start" then="an2-vg0-clone" then-action="start"/>
  <rsc_colocation id="colocation-an2-vg0-clone-drbd-r2-clone" rsc="an2-vg0-clone" with-rsc="drbd-r2-clone" with-rsc-role="Promoted" score="INFINITY"/>
  <rsc_colocation id="colocation-an2-vg0-clone-locking-clone" rsc="an2-vg0-clone" with-rsc="locking-clone" score="INFINITY"/>
  <rsc_order id="order-an1-vg0-clone-vm1" first="an1-vg0-clone" first-action="start" then="vm1" then-action="start"/>
  <rsc_colocation id="colocation-vm1-an1-vg0-clone" rsc="vm1" with-rsc="an1-vg0-clone" score="INFINITY"/>
  <rsc_order id="order-shared-clone-vm1" first="shared-clone" first-action="start" then="vm1" then-action="start"/>
  <rsc_colocation id="colocation-vm1-shared-clone" rsc="vm1" with-rsc="shared-clone" score="INFINITY"/>
  <rsc_location id="location-vm1-an-node01" rsc="vm1" node="an-node01.alteeve.com" score="100"/>
  <rsc_location id="location-vm1-an-node02" rsc="vm1" node="an-node02.alteeve.com" score="99"/>
</constraints>
