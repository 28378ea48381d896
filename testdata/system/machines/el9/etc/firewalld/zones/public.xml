<zone>
  <service name="ssh"/>
  <service name="high-availability"/>
</zone>
