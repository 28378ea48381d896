<constraints>
  <rsc_location id="location-bmc_node1" rsc="bmc_node1" node="node1.example.com" score="-INFINITY"/>
  <rsc_location id="location-bmc_node2" rsc="bmc_node2" node="node2.example.com" score="-INFINITY"/>
  <rsc_order id="order-drbd-db-clone-db" first="drbd-db-clone" first-action="promote" then="db" then-action="start"/>
  <rsc_colocation id="colocation-db-drbd-db-clone" rsc="db" with-rsc="drbd-db-clone" with-rsc-role="Promoted" score="INFINITY"/>
  <rsc_location id="location-db-node1" rsc="db" node="node1.example.com" score="100"/>
  <rsc_location id="location-db-node2" rsc="db" node="node2.example.com" score="99"/>
  <rsc_location id="location-db-bond0" rsc="db">
    <rule id="location-db-bond0-rule" score="-INFINITY">
      <expression id="location-db-bond0-rule-expr" attribute="ethmonitor-bond0" operation="eq" value="0"/>
    </rule>
  </rsc_location>
</constraints>
