<?xml version="1.0" encoding="UTF-8"?>
<?eclipse version="3.4"?>
<plugin>
  <!-- ===== what every part shares: the menu of the running cluster, and what can be opened for a node ===== -->
  <extension point="org.eclipse.ui.commands">
    <category id="org.clusterwright.remote.ui.operate" name="%category.operate"/>
    <command id="org.clusterwright.remote.ui.compareApplied" name="%command.compareApplied" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.remote.ui.openTerminal" name="%command.openTerminal" description="%command.openTerminal.description" categoryId="org.clusterwright.remote.ui.operate"/>
    <command id="org.clusterwright.remote.ui.openLog" name="%command.openLog" description="%command.openLog.description" categoryId="org.clusterwright.remote.ui.operate"/>
    <command id="org.clusterwright.remote.ui.openStatus" name="%command.openStatus" description="%command.openStatus.description" categoryId="org.clusterwright.remote.ui.operate"/>
  </extension>
  <extension point="org.eclipse.ui.views">
    <category id="org.clusterwright.remote.ui" name="%category.operate"/>
  </extension>

  <!-- ===== cluster ===== -->
  <extension point="org.eclipse.ui.views">
    <view id="org.clusterwright.remote.ui.cluster" name="%view.cluster" icon="icons/cluster-live.svg" category="org.clusterwright.remote.ui" class="org.clusterwright.remote.ui.cluster.ClusterView"/>
  </extension>
  <extension point="org.eclipse.ui.commands">
    <command id="org.clusterwright.remote.ui.connect" name="%command.connect" description="%command.connect.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:CONNECT"/>
    <command id="org.clusterwright.remote.ui.disconnect" name="%command.disconnect" description="%command.disconnect.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:DISCONNECT"/>
    <command id="org.clusterwright.remote.ui.connectAll" name="%command.connectAll" description="%command.connectAll.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:CONNECT_ALL"/>
    <command id="org.clusterwright.remote.ui.disconnectAll" name="%command.disconnectAll" description="%command.disconnectAll.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:DISCONNECT_ALL"/>
    <command id="org.clusterwright.remote.ui.hostSettings" name="%command.hostSettings" description="%command.hostSettings.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:HOST"/>
    <command id="org.clusterwright.remote.ui.addHost" name="%command.addHost" description="%command.addHost.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:ADD_HOST"/>
    <command id="org.clusterwright.remote.ui.removeHost" name="%command.removeHost" description="%command.removeHost.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:REMOVE_HOST"/>
    <command id="org.clusterwright.remote.ui.site" name="%command.site" description="%command.site.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:SITE"/>
    <command id="org.clusterwright.remote.ui.practice" name="%command.practice" description="%command.practice.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:PRACTICE"/>
    <command id="org.clusterwright.remote.ui.practiceFile" name="%command.practiceFile" description="%command.practiceFile.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:PRACTICE_FILE"/>
  </extension>
  <extension point="org.eclipse.ui.commandImages">
    <image commandId="org.clusterwright.remote.ui.connectAll" icon="icons/connect.svg"/>
    <image commandId="org.clusterwright.remote.ui.connect" icon="icons/connect.svg"/>
    <image commandId="org.clusterwright.remote.ui.disconnectAll" icon="icons/disconnect.svg"/>
    <image commandId="org.clusterwright.remote.ui.disconnect" icon="icons/disconnect.svg"/>
    <image commandId="org.clusterwright.remote.ui.openTerminal" icon="icons/terminal.svg"/>
    <image commandId="org.clusterwright.remote.ui.openLog" icon="icons/log.svg"/>
    <image commandId="org.clusterwright.remote.ui.openStatus" icon="icons/status.svg"/>
  </extension>
  <extension point="org.eclipse.ui.bindings">
    <!-- With Ctrl+Shift, since a terminal leaves only such keys to the workbench. -->
    <key sequence="M1+M2+T" commandId="org.clusterwright.remote.ui.openTerminal" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+M" commandId="org.clusterwright.remote.ui.openLog" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+N" commandId="org.clusterwright.remote.ui.openStatus" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
  </extension>
  <extension point="org.eclipse.ui.menus">
    <menuContribution locationURI="menu:org.eclipse.ui.main.menu?after=org.clusterwright.ui.design">
      <menu id="org.clusterwright.remote.ui.menu" label="%menu.cluster">
        <command commandId="org.clusterwright.remote.ui.connectToCluster" mnemonic="n"/>
        <menu id="org.clusterwright.remote.ui.connections" label="%menu.connections">
          <command commandId="org.clusterwright.remote.ui.connectAll" mnemonic="A"/>
          <command commandId="org.clusterwright.remote.ui.disconnectAll" mnemonic="i"/>
          <command commandId="org.clusterwright.remote.ui.addHost" mnemonic="o"/>
        </menu>
        <separator name="open" visible="true"/>
        <command commandId="org.clusterwright.remote.ui.openTerminal" mnemonic="T"/>
        <command commandId="org.clusterwright.remote.ui.openLog" mnemonic="L"/>
        <command commandId="org.clusterwright.remote.ui.openStatus" mnemonic="S"/>
        <separator name="additions" visible="true"/>
        <separator name="practice" visible="true"/>
        <menu id="org.clusterwright.remote.ui.practiceMenu" label="%menu.practice">
          <command commandId="org.clusterwright.remote.ui.practice.start" mnemonic="P"/>
          <command commandId="org.clusterwright.remote.ui.practice.stop" mnemonic="S"/>
          <command commandId="org.clusterwright.remote.ui.site" mnemonic="e" style="radio"/>
          <command commandId="org.clusterwright.remote.ui.practice" mnemonic="c" style="radio"/>
          <command commandId="org.clusterwright.remote.ui.practiceFile" mnemonic="h"/>
        </menu>
      </menu>
    </menuContribution>
    <menuContribution locationURI="toolbar:org.clusterwright.remote.ui.cluster">
      <command commandId="org.clusterwright.remote.ui.connectAll" mode="FORCE_TEXT"/>
      <command commandId="org.clusterwright.remote.ui.disconnectAll"/>
      <separator name="open" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.openTerminal"/>
      <command commandId="org.clusterwright.remote.ui.openLog"/>
    </menuContribution>
    <menuContribution locationURI="menu:org.clusterwright.remote.ui.cluster">
      <command commandId="org.clusterwright.remote.ui.site" mnemonic="e" style="radio"/>
      <command commandId="org.clusterwright.remote.ui.practice" mnemonic="c" style="radio"/>
      <command commandId="org.clusterwright.remote.ui.practiceFile" mnemonic="h"/>
      <separator name="host" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.addHost" mnemonic="o"/>
    </menuContribution>
    <menuContribution locationURI="popup:org.clusterwright.remote.ui.cluster?after=open">
      <dynamic id="org.clusterwright.remote.ui.selectedNodes"
          class="org.clusterwright.remote.ui.resources.SelectedNodesMenu"/>
    </menuContribution>
    <menuContribution locationURI="popup:org.clusterwright.ui.outline?endof=additions">
      <separator name="org.clusterwright.remote.ui.open" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.openTerminal" mnemonic="T"/>
      <command commandId="org.clusterwright.remote.ui.openLog" mnemonic="L"/>
      <command commandId="org.clusterwright.remote.ui.openStatus" mnemonic="S"/>
    </menuContribution>
    <menuContribution locationURI="popup:#TextEditorContext?endof=additions">
      <menu id="org.clusterwright.remote.ui.onNode" label="%menu.onNode">
        <visibleWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></visibleWhen>
        <command commandId="org.clusterwright.remote.ui.openTerminal" mnemonic="T"/>
        <command commandId="org.clusterwright.remote.ui.openLog" mnemonic="L"/>
        <command commandId="org.clusterwright.remote.ui.openStatus" mnemonic="S"/>
      </menu>
    </menuContribution>
  </extension>

  <!-- ===== practice ===== -->
  <extension point="org.eclipse.ui.commands">
    <command id="org.clusterwright.remote.ui.practice.start" name="%command.practiceStart" description="%command.practiceStart.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.cluster.ClusterCommand:PRACTICE_START"/>
    <command id="org.clusterwright.remote.ui.practice.stop" name="%command.practiceStop"
        description="%command.practiceStop.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.practice.StopPracticeHandler"/>
  </extension>
  <extension point="org.eclipse.ui.commandImages">
    <image commandId="org.clusterwright.remote.ui.practice.start" icon="icons/practice.svg"/>
  </extension>
  <extension point="org.eclipse.ui.menus">
    <menuContribution locationURI="toolbar:org.clusterwright.ui.toolbar?after=org.clusterwright.ui.exportBundles">
      <command commandId="org.clusterwright.remote.ui.practice.start" mode="FORCE_TEXT"/>
    </menuContribution>
    <menuContribution locationURI="menu:org.clusterwright.ui.compareDesign?after=applied">
      <command commandId="org.clusterwright.remote.ui.compareApplied" label="%compare.withApplied"/>
    </menuContribution>
  </extension>

  <!-- ===== terminals ===== -->
  <extension point="org.eclipse.ui.views">
    <view id="org.clusterwright.remote.ui.terminals" name="%view.terminals" icon="icons/terminal.svg" category="org.clusterwright.remote.ui" class="org.clusterwright.remote.ui.terminal.TerminalsView"/>
  </extension>
  <extension point="org.eclipse.ui.contexts">
    <context id="org.clusterwright.remote.ui.terminalFocus" name="%context.terminal" parentId="org.eclipse.ui.contexts.window"/>
  </extension>
  <extension point="org.eclipse.ui.commands">
    <category id="org.clusterwright.remote.ui.terminal" name="%category.terminal"/>
    <command id="org.clusterwright.remote.ui.terminal.new" name="%command.terminal.new" description="%command.terminal.new.description" categoryId="org.clusterwright.remote.ui.terminal" defaultHandler="org.clusterwright.remote.ui.terminal.OpenTerminalHandler"/>
    <command id="org.clusterwright.remote.ui.terminal.layouts" name="%command.terminal.layouts" description="%command.terminal.layouts.description" categoryId="org.clusterwright.remote.ui.terminal" defaultHandler="org.clusterwright.remote.ui.terminal.LayoutsHandler"/>
    <command id="org.clusterwright.remote.ui.terminal.copy" name="%command.terminal.copy" description="%command.terminal.copy.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:COPY"/>
    <command id="org.clusterwright.remote.ui.terminal.paste" name="%command.terminal.paste" description="%command.terminal.paste.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:PASTE"/>
    <command id="org.clusterwright.remote.ui.terminal.selectAll" name="%command.terminal.selectAll" description="%command.terminal.selectAll.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:SELECT_ALL"/>
    <command id="org.clusterwright.remote.ui.terminal.find" name="%command.terminal.find" description="%command.terminal.find.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:FIND"/>
    <command id="org.clusterwright.remote.ui.terminal.clear" name="%command.terminal.clear" description="%command.terminal.clear.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:CLEAR"/>
    <command id="org.clusterwright.remote.ui.terminal.larger" name="%command.terminal.larger" description="%command.terminal.larger.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:LARGER"/>
    <command id="org.clusterwright.remote.ui.terminal.smaller" name="%command.terminal.smaller" description="%command.terminal.smaller.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:SMALLER"/>
    <command id="org.clusterwright.remote.ui.terminal.usualSize" name="%command.terminal.usualSize" description="%command.terminal.usualSize.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:USUAL_SIZE"/>
    <command id="org.clusterwright.remote.ui.terminal.splitRight" name="%command.terminal.splitRight" description="%command.terminal.splitRight.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:SPLIT_RIGHT"/>
    <command id="org.clusterwright.remote.ui.terminal.splitBelow" name="%command.terminal.splitBelow" description="%command.terminal.splitBelow.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:SPLIT_BELOW"/>
    <command id="org.clusterwright.remote.ui.terminal.close" name="%command.terminal.close" description="%command.terminal.close.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:CLOSE"/>
    <command id="org.clusterwright.remote.ui.terminal.nextTab" name="%command.terminal.nextTab" description="%command.terminal.nextTab.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:NEXT_TAB"/>
    <command id="org.clusterwright.remote.ui.terminal.previousTab" name="%command.terminal.previousTab" description="%command.terminal.previousTab.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:PREVIOUS_TAB"/>
    <command id="org.clusterwright.remote.ui.terminal.left" name="%command.terminal.left" description="%command.terminal.left.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:LEFT"/>
    <command id="org.clusterwright.remote.ui.terminal.right" name="%command.terminal.right" description="%command.terminal.right.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:RIGHT"/>
    <command id="org.clusterwright.remote.ui.terminal.up" name="%command.terminal.up" description="%command.terminal.up.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:UP"/>
    <command id="org.clusterwright.remote.ui.terminal.down" name="%command.terminal.down" description="%command.terminal.down.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:DOWN"/>
    <command id="org.clusterwright.remote.ui.terminal.together" name="%command.terminal.together" description="%command.terminal.together.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:TOGETHER"/>
    <command id="org.clusterwright.remote.ui.terminal.togetherHere" name="%command.terminal.togetherHere" description="%command.terminal.togetherHere.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:TOGETHER_HERE"/>
    <command id="org.clusterwright.remote.ui.terminal.compare" name="%command.terminal.compare" description="%command.terminal.compare.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:COMPARE"/>
    <command id="org.clusterwright.remote.ui.terminal.password" name="%command.terminal.password" description="%command.terminal.password.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:PASSWORD"/>
    <command id="org.clusterwright.remote.ui.terminal.files" name="%command.terminal.files" description="%command.terminal.files.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:FILES"/>
    <command id="org.clusterwright.remote.ui.terminal.log" name="%command.terminal.log" description="%command.terminal.log.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:LOG"/>
    <command id="org.clusterwright.remote.ui.terminal.saveLayout" name="%command.terminal.saveLayout" description="%command.terminal.saveLayout.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:SAVE_LAYOUT"/>
    <command id="org.clusterwright.remote.ui.terminal.deleteLayout" name="%command.terminal.deleteLayout" description="%command.terminal.deleteLayout.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:DELETE_LAYOUT"/>
    <command id="org.clusterwright.remote.ui.terminal.leave" name="%command.terminal.leave" description="%command.terminal.leave.description" categoryId="org.clusterwright.remote.ui.terminal"
        defaultHandler="org.clusterwright.remote.ui.terminal.TerminalCommand:LEAVE"/>
  </extension>
  <extension point="org.eclipse.ui.bindings">
    <key sequence="M1+M2+C" commandId="org.clusterwright.remote.ui.terminal.copy" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+V" commandId="org.clusterwright.remote.ui.terminal.paste" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+A" commandId="org.clusterwright.remote.ui.terminal.selectAll" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+F" commandId="org.clusterwright.remote.ui.terminal.find" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+K" commandId="org.clusterwright.remote.ui.terminal.clear" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+=" commandId="org.clusterwright.remote.ui.terminal.larger" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+-" commandId="org.clusterwright.remote.ui.terminal.smaller" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+0" commandId="org.clusterwright.remote.ui.terminal.usualSize" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+E" commandId="org.clusterwright.remote.ui.terminal.splitRight" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+O" commandId="org.clusterwright.remote.ui.terminal.splitBelow" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+W" commandId="org.clusterwright.remote.ui.terminal.close" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+PAGE_DOWN" commandId="org.clusterwright.remote.ui.terminal.nextTab" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+PAGE_UP" commandId="org.clusterwright.remote.ui.terminal.previousTab" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+ARROW_LEFT" commandId="org.clusterwright.remote.ui.terminal.left" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+ARROW_RIGHT" commandId="org.clusterwright.remote.ui.terminal.right" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+ARROW_UP" commandId="org.clusterwright.remote.ui.terminal.up" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+ARROW_DOWN" commandId="org.clusterwright.remote.ui.terminal.down" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+G" commandId="org.clusterwright.remote.ui.terminal.together" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+H" commandId="org.clusterwright.remote.ui.terminal.togetherHere" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+D" commandId="org.clusterwright.remote.ui.terminal.compare" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+P" commandId="org.clusterwright.remote.ui.terminal.password" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+S" commandId="org.clusterwright.remote.ui.terminal.files" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+L" commandId="org.clusterwright.remote.ui.terminal.log" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+F12" commandId="org.clusterwright.remote.ui.terminal.leave" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+=" commandId="org.clusterwright.remote.ui.terminal.larger" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1++" commandId="org.clusterwright.remote.ui.terminal.larger" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+NUMPAD_ADD" commandId="org.clusterwright.remote.ui.terminal.larger" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+NUMPAD_SUBTRACT" commandId="org.clusterwright.remote.ui.terminal.smaller" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+NUMPAD_0" commandId="org.clusterwright.remote.ui.terminal.usualSize" contextId="org.clusterwright.remote.ui.terminalFocus" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
  </extension>
  <extension point="org.eclipse.ui.handlers">
    <handler commandId="org.clusterwright.remote.ui.compareApplied" class="org.clusterwright.remote.ui.changes.CompareAppliedHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.remote.ui.openTerminal" class="org.clusterwright.remote.ui.terminal.OpenTerminalHandler"/>
    <handler commandId="org.eclipse.ui.edit.copy" class="org.clusterwright.remote.ui.terminal.TerminalCommand:COPY">
      <activeWhen><with variable="activePartId"><equals value="org.clusterwright.remote.ui.terminals"/></with></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.paste" class="org.clusterwright.remote.ui.terminal.TerminalCommand:PASTE">
      <activeWhen><with variable="activePartId"><equals value="org.clusterwright.remote.ui.terminals"/></with></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.selectAll" class="org.clusterwright.remote.ui.terminal.TerminalCommand:SELECT_ALL">
      <activeWhen><with variable="activePartId"><equals value="org.clusterwright.remote.ui.terminals"/></with></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.findReplace" class="org.clusterwright.remote.ui.terminal.TerminalCommand:FIND">
      <activeWhen><with variable="activePartId"><equals value="org.clusterwright.remote.ui.terminals"/></with></activeWhen>
    </handler>
  </extension>
  <extension point="org.eclipse.ui.commandImages">
    <image commandId="org.clusterwright.remote.ui.terminal.new" icon="icons/terminal-new.svg"/>
    <image commandId="org.clusterwright.remote.ui.terminal.layouts" icon="icons/terminal-layouts.svg"/>
    <image commandId="org.clusterwright.remote.ui.terminal.splitRight" icon="icons/terminal-right.svg"/>
    <image commandId="org.clusterwright.remote.ui.terminal.splitBelow" icon="icons/terminal-below.svg"/>
    <image commandId="org.clusterwright.remote.ui.terminal.together" icon="icons/terminal-together.svg"/>
    <image commandId="org.clusterwright.remote.ui.terminal.find" icon="icons/terminal-find.svg"/>
  </extension>
  <extension point="org.eclipse.ui.menus">
    <menuContribution locationURI="toolbar:org.clusterwright.remote.ui.terminals">
      <command commandId="org.clusterwright.remote.ui.terminal.new" id="org.clusterwright.remote.ui.terminal.newMenu" style="pulldown"/>
      <command commandId="org.clusterwright.remote.ui.terminal.layouts" id="org.clusterwright.remote.ui.terminal.layoutsMenu" style="pulldown"/>
      <separator name="split" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.terminal.splitRight"/>
      <command commandId="org.clusterwright.remote.ui.terminal.splitBelow"/>
      <separator name="type" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.terminal.together" style="toggle"/>
      <command commandId="org.clusterwright.remote.ui.terminal.find"/>
    </menuContribution>
    <menuContribution locationURI="menu:org.clusterwright.remote.ui.terminal.newMenu">
      <dynamic id="org.clusterwright.remote.ui.terminal.nodes" class="org.clusterwright.remote.ui.terminal.NodeMenu"/>
    </menuContribution>
    <menuContribution locationURI="menu:org.clusterwright.remote.ui.terminal.layoutsMenu">
      <dynamic id="org.clusterwright.remote.ui.terminal.layoutList" class="org.clusterwright.remote.ui.terminal.LayoutMenu"/>
      <separator name="save" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.terminal.saveLayout"/>
      <command commandId="org.clusterwright.remote.ui.terminal.deleteLayout"/>
    </menuContribution>
    <menuContribution locationURI="menu:org.clusterwright.remote.ui.menu?endof=open">
      <menu id="org.clusterwright.remote.ui.terminal.layoutsOfCluster" label="%menu.layouts" icon="icons/terminal-layouts.svg">
        <dynamic id="org.clusterwright.remote.ui.terminal.layoutsOfDesign" class="org.clusterwright.remote.ui.terminal.LayoutMenu"/>
      </menu>
    </menuContribution>
    <menuContribution locationURI="popup:org.clusterwright.remote.ui.terminals.pane">
      <command commandId="org.clusterwright.remote.ui.terminal.copy"/>
      <command commandId="org.clusterwright.remote.ui.terminal.paste"/>
      <command commandId="org.clusterwright.remote.ui.terminal.selectAll"/>
      <command commandId="org.clusterwright.remote.ui.terminal.find"/>
      <separator name="split" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.terminal.splitRight"/>
      <command commandId="org.clusterwright.remote.ui.terminal.splitBelow"/>
      <command commandId="org.clusterwright.remote.ui.terminal.close"/>
      <separator name="type" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.terminal.together" style="toggle"/>
      <command commandId="org.clusterwright.remote.ui.terminal.togetherHere"/>
      <command commandId="org.clusterwright.remote.ui.terminal.password"/>
      <separator name="more" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.terminal.files"/>
      <separator name="leave" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.terminal.leave"/>
    </menuContribution>
    <menuContribution locationURI="menu:org.clusterwright.remote.ui.terminals">
      <command commandId="org.clusterwright.remote.ui.terminal.compare" style="toggle"/>
      <command commandId="org.clusterwright.remote.ui.terminal.password"/>
      <command commandId="org.clusterwright.remote.ui.terminal.files"/>
      <command commandId="org.clusterwright.remote.ui.terminal.log"/>
      <command commandId="org.clusterwright.remote.ui.terminal.clear"/>
      <separator name="size" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.terminal.larger"/>
      <command commandId="org.clusterwright.remote.ui.terminal.smaller"/>
      <command commandId="org.clusterwright.remote.ui.terminal.usualSize"/>
      <separator name="layouts" visible="true"/>
      <command commandId="org.clusterwright.remote.ui.terminal.saveLayout"/>
      <command commandId="org.clusterwright.remote.ui.terminal.deleteLayout"/>
    </menuContribution>
  </extension>

  <!-- ===== logs ===== -->
  <extension point="org.eclipse.ui.views">
    <view id="org.clusterwright.remote.ui.logs" name="%view.logs" icon="icons/log.svg" category="org.clusterwright.remote.ui" class="org.clusterwright.remote.ui.logs.LogsView"/>
  </extension>
  <extension point="org.eclipse.ui.perspectiveExtensions">
    <perspectiveExtension targetID="org.clusterwright.rcp.cluster">
      <view id="org.clusterwright.remote.ui.logs" relationship="bottom" relative="org.eclipse.ui.editorss" ratio="0.45" visible="false"/>
      <viewShortcut id="org.clusterwright.remote.ui.logs"/>
    </perspectiveExtension>
  </extension>
  <extension point="org.eclipse.ui.handlers">
    <handler commandId="org.clusterwright.remote.ui.openLog" class="org.clusterwright.remote.ui.logs.OpenLogHandler"/>
  </extension>

  <!-- ===== runbook ===== -->
  <extension point="org.eclipse.ui.views">
    <view id="org.clusterwright.remote.ui.runbook" name="%view.runbook" icon="icons/runbook.svg" category="org.clusterwright.remote.ui" class="org.clusterwright.remote.ui.runbook.RunbookView"/>
  </extension>
  <extension point="org.eclipse.ui.menus">
    <menuContribution locationURI="menu:org.clusterwright.remote.ui.menu?endof=additions">
      <command commandId="org.eclipse.ui.views.showView" label="%menu.runbook" icon="icons/runbook.svg">
        <parameter name="org.eclipse.ui.views.showView.viewId" value="org.clusterwright.remote.ui.runbook"/>
      </command>
    </menuContribution>
  </extension>

  <!-- ===== resources ===== -->
  <extension point="org.eclipse.ui.views">
    <view id="org.clusterwright.remote.ui.resources" name="%view.resources" icon="icons/resources.svg"
        category="org.clusterwright.remote.ui" class="org.clusterwright.remote.ui.resources.ResourcesView"/>
  </extension>
  <extension point="org.eclipse.ui.commands">
    <command id="org.clusterwright.remote.ui.showResources" name="%command.showResources"
        description="%command.showResources.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.status.ShowResourcesHandler"/>
  </extension>
  <extension point="org.eclipse.ui.commandImages">
    <image commandId="org.clusterwright.remote.ui.showResources" icon="icons/resources.svg"/>
  </extension>
  <extension point="org.eclipse.ui.bindings">
    <key sequence="M1+M2+J" commandId="org.clusterwright.remote.ui.showResources"
        contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
  </extension>

  <!-- ===== changes ===== -->
  <extension point="org.eclipse.ui.views">
    <view id="org.clusterwright.remote.ui.changes" name="%view.changes" icon="icons/changes.svg"
        category="org.clusterwright.remote.ui" class="org.clusterwright.remote.ui.changes.ChangesView"/>
  </extension>
  <extension point="org.eclipse.ui.commands">
    <command id="org.clusterwright.remote.ui.planChanges" name="%command.planChanges"
        description="%command.planChanges.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.changes.PlanChangesHandler"/>
    <command id="org.clusterwright.remote.ui.showDrift" name="%command.showDrift"
        description="%command.showDrift.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.changes.PlanChangesHandler"/>
    <command id="org.clusterwright.remote.ui.backup" name="%command.backup"
        description="%command.backup.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.changes.BackupHandler"/>
    <command id="org.clusterwright.remote.ui.restore" name="%command.restore"
        description="%command.restore.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.changes.BackupHandler"/>
  </extension>
  <extension point="org.eclipse.ui.commandImages">
    <image commandId="org.clusterwright.remote.ui.planChanges" icon="icons/changes.svg"/>
  </extension>
  <extension point="org.eclipse.ui.bindings">
    <key sequence="M1+M2+I" commandId="org.clusterwright.remote.ui.planChanges"
        contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
  </extension>
  <extension point="org.eclipse.ui.menus">
    <menuContribution locationURI="menu:org.clusterwright.remote.ui.menu?endof=additions">
      <command commandId="org.clusterwright.remote.ui.planChanges" mnemonic="g"/>
      <command commandId="org.clusterwright.remote.ui.showDrift" mnemonic="D"/>
    </menuContribution>
    <menuContribution locationURI="toolbar:org.clusterwright.ui.toolbar?after=org.clusterwright.ui.exportBundles">
      <command commandId="org.clusterwright.remote.ui.planChanges"/>
    </menuContribution>
  </extension>

  <!-- ===== a cluster without a design ===== -->
  <extension point="org.eclipse.ui.commands">
    <command id="org.clusterwright.remote.ui.connectToCluster" name="%command.connectToCluster"
        description="%command.connectToCluster.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.connect.ConnectHandler"/>
  </extension>

  <!-- ===== support ===== -->
  <extension point="org.eclipse.ui.commands">
    <command id="org.clusterwright.remote.ui.support" name="%command.support"
        description="%command.support.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.support.SupportHandler"/>
    <command id="org.clusterwright.remote.ui.supportFromFiles" name="%command.supportFromFiles"
        description="%command.supportFromFiles.description" categoryId="org.clusterwright.remote.ui.operate"
        defaultHandler="org.clusterwright.remote.ui.support.SupportHandler"/>
  </extension>
  <extension point="org.eclipse.ui.menus">
    <menuContribution locationURI="menu:org.clusterwright.remote.ui.menu?endof=additions">
      <menu id="org.clusterwright.remote.ui.supportMenu" label="%menu.support">
        <command commandId="org.clusterwright.remote.ui.backup" mnemonic="k"/>
        <command commandId="org.clusterwright.remote.ui.restore" mnemonic="e"/>
        <separator name="support" visible="true"/>
        <command commandId="org.clusterwright.remote.ui.support" mnemonic="u"/>
        <command commandId="org.clusterwright.remote.ui.supportFromFiles" mnemonic="f"/>
      </menu>
    </menuContribution>
  </extension>

  <!-- ===== status ===== -->
  <extension point="org.eclipse.ui.views">
    <view id="org.clusterwright.remote.ui.status" name="%view.status" icon="icons/status.svg" category="org.clusterwright.remote.ui" class="org.clusterwright.remote.ui.status.StatusView"/>
  </extension>
  <extension point="org.eclipse.ui.handlers">
    <handler commandId="org.clusterwright.remote.ui.openStatus" class="org.clusterwright.remote.ui.status.OpenStatusHandler"/>
  </extension>
  <extension point="org.eclipse.ui.commands">
    <command id="org.clusterwright.remote.ui.test" name="%command.test" description="%command.test.description" categoryId="org.clusterwright.remote.ui.operate" defaultHandler="org.clusterwright.remote.ui.status.TestHandler"/>
  </extension>
  <extension point="org.eclipse.ui.commandImages">
    <image commandId="org.clusterwright.remote.ui.test" icon="icons/test.svg"/>
  </extension>
  <extension point="org.eclipse.ui.menus">
    <menuContribution locationURI="toolbar:org.clusterwright.remote.ui.status">
      <command commandId="org.clusterwright.remote.ui.test" mode="FORCE_TEXT"/>
    </menuContribution>
    <menuContribution locationURI="menu:org.clusterwright.remote.ui.menu?endof=additions">
      <command commandId="org.clusterwright.remote.ui.test" mnemonic="R"/>
    </menuContribution>
  </extension>
  <extension point="org.eclipse.ui.startup">
    <startup class="org.clusterwright.remote.ui.status.StatusStartup"/>
  </extension>
  <extension point="org.clusterwright.ui.machineLogin"><login class="org.clusterwright.remote.ui.cluster.SshMachines"/></extension>
  <extension point="org.clusterwright.ui.remoteReader"><reader class="org.clusterwright.remote.ui.cluster.SshReader"/></extension>
</plugin>
