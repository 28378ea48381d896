<?xml version="1.0" encoding="utf-8"?>
<zone>
  <short>Ring1</short>
  <description>The second network, where the nodes of site run their second corosync link.</description>
  <source address="10.21.0.0/24"/>
  <service name="ssh"/>
  <rule family="ipv4"><source address="10.21.0.1"/><service name="high-availability"/><accept/></rule>
  <rule family="ipv4"><source address="10.21.0.2"/><service name="high-availability"/><accept/></rule>
</zone>
