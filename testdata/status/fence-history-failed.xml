  <fence_history>
    <fence_event action="reboot" target="node1.example.com" client="pacemaker-controld.101" origin="node2.example.com" status="failed" delegate="node2.example.com" completed="2026-12-31 18:42:40Z"/>
    <fence_event action="off" target="node1.example.com" client="stonith_admin.2787" origin="node2.example.com" status="success" delegate="a human" completed="2026-12-31 18:41:52Z"/>
  </fence_history>
