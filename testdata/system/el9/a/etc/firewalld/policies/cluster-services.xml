<?xml version="1.0" encoding="utf-8"?>
<policy target="CONTINUE">
  <short>Cluster services</short>
  <ingress-zone name="ANY"/>
  <egress-zone name="HOST"/>
  <rule family="ipv4"><source address="192.0.2.0/24"/><destination address="192.0.2.100"/><port port="111" protocol="tcp"/><accept/></rule>
  <rule family="ipv4"><source address="192.0.2.0/24"/><destination address="192.0.2.100"/><port port="662" protocol="tcp"/><accept/></rule>
  <rule family="ipv4"><source address="192.0.2.0/24"/><destination address="192.0.2.100"/><port port="2049" protocol="tcp"/><accept/></rule>
  <rule family="ipv4"><source address="192.0.2.0/24"/><destination address="192.0.2.100"/><port port="20048" protocol="tcp"/><accept/></rule>
  <rule family="ipv4"><source address="192.0.2.0/24"/><destination address="192.0.2.100"/><port port="32803" protocol="tcp"/><accept/></rule>
  <rule family="ipv4"><source address="192.0.2.0/24"/><destination address="192.0.2.100"/><port port="111" protocol="udp"/><accept/></rule>
  <rule family="ipv4"><source address="192.0.2.0/24"/><destination address="192.0.2.100"/><port port="662" protocol="udp"/><accept/></rule>
  <rule family="ipv4"><source address="192.0.2.0/24"/><destination address="192.0.2.100"/><port port="20048" protocol="udp"/><accept/></rule>
  <rule family="ipv4"><source address="192.0.2.0/24"/><destination address="192.0.2.100"/><port port="32769" protocol="udp"/><accept/></rule>
  <port port="8443" protocol="tcp"/>
  <port port="161-162" protocol="udp"/>
  <rule family="ipv6"><destination address="2001:db8:30::200"/><port port="80" protocol="tcp"/><accept/></rule>
  <rule family="ipv6"><destination address="2001:db8:30::200"/><port port="443" protocol="tcp"/><accept/></rule>
</policy>
