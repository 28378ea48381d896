<?xml version="1.0" encoding="utf-8"?>
<zone>
  <short>Cluster</short>
  <description>The A &lt;b&gt;&amp;&quot;quoted&quot; $(label), where the nodes of site speak with each other.</description>
  <source address="10.20.0.0/24"/>
  <service name="ssh"/>
  <rule family="ipv4"><source address="10.20.0.1"/><service name="high-availability"/><accept/></rule>
  <rule family="ipv4"><source address="10.20.0.2"/><service name="high-availability"/><accept/></rule>
  <rule family="ipv4"><source address="10.20.0.2"/><port port="7789" protocol="tcp"/><accept/></rule>
</zone>
