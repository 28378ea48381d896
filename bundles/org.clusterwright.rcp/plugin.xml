<?xml version="1.0" encoding="UTF-8"?>
<?eclipse version="3.4"?>
<plugin>
  <!-- ===== application and product ===== -->
  <extension id="application" point="org.eclipse.core.runtime.applications">
    <application cardinality="singleton-global" thread="main" visible="true"><run class="org.clusterwright.rcp.Application"/></application>
  </extension>
  <extension id="rehearsal" point="org.eclipse.core.runtime.applications">
    <application cardinality="singleton-global" thread="main" visible="false"><run class="org.clusterwright.rcp.StartupTraining"/></application>
  </extension>
  <extension id="product" point="org.eclipse.core.runtime.products">
    <product application="org.clusterwright.rcp.application" name="%product.name" description="%product.description">
      <property name="appName" value="%product.name"/>
      <property name="aboutText" value="%product.about"/>
      <property name="aboutImage" value="icons/clusterwright128.png"/>
      <property name="windowImages" value="icons/clusterwright16.png,icons/clusterwright24.png,icons/clusterwright32.png,icons/clusterwright48.png,icons/clusterwright64.png,icons/clusterwright128.png,icons/clusterwright256.png"/>
      <property name="cssTheme" value="org.eclipse.e4.ui.css.theme.e4_default"/>
      <property name="preferenceCustomization" value="plugin_customization.ini"/>
      <property name="startupForegroundColor" value="D8E6F0"/>
      <property name="startupMessageRect" value="24,262,472,20"/>
      <property name="startupProgressRect" value="24,288,472,6"/>
    </product>
  </extension>

  <!-- ===== perspective ===== -->
  <extension point="org.eclipse.ui.perspectives">
    <perspective id="org.clusterwright.rcp.cluster" name="%perspective.cluster" icon="icons/clusterwright16.png" class="org.clusterwright.rcp.ClusterPerspective"/>
    <perspective id="org.clusterwright.rcp.whatIf" name="%perspective.whatIf" icon="platform:/plugin/org.clusterwright.ui/icons/what-if.svg" class="org.clusterwright.rcp.WhatIfPerspective"/>
    <perspective id="org.clusterwright.rcp.operate" name="%perspective.operate" icon="icons/operate.svg" class="org.clusterwright.rcp.OperatePerspective"/>
  </extension>

  <!-- ===== IDE features: present only when the platform's own application runs, as in releng/bench/start; see also IdeFeatures ===== -->
  <extension point="org.eclipse.ui.activities">
    <activity id="org.clusterwright.rcp.ide" name="IDE">
      <enabledWhen><systemTest property="eclipse.application" value="org.eclipse.ui.ide.workbench"/></enabledWhen>
    </activity>
    <activityPatternBinding activityId="org.clusterwright.rcp.ide" pattern="org\.eclipse\.(team\.ui|ltk\.ui\.refactoring|ui\.(console|net|navigator\.resources|ide\.application))/.*"/>
    <activityPatternBinding activityId="org.clusterwright.rcp.ide" pattern="org\.eclipse\.ui\.(ide|editors)/.*(\.wizards\.|\.importer\.|WorkingSet).*"/>
    <activityPatternBinding activityId="org.clusterwright.rcp.ide" pattern=".*/org\.eclipse\.ui\.views\.(BookmarkView|TaskList|AllMarkersView|PropertySheet|minimap\..*)"/>
    <activityPatternBinding activityId="org.clusterwright.rcp.ide" pattern=".*\.preferencePages\.(Globalization|Perspectives|FileEditors|LargeFileAssociations|Decorators|ContentTypes|QuickDiff|Spelling)"/>
    <activityPatternBinding activityId="org.clusterwright.rcp.ide" pattern=".*\.preferencePages\.(Workspace|BuildOrder|FileStates|LinkedResources)"/>
    <activityPatternBinding activityId="org.clusterwright.rcp.ide" pattern=".*\.(GenericTextEditor|SearchPreferencePage|toMultiSelection)"/>
    <activityPatternBinding activityId="org.clusterwright.rcp.ide" pattern="org\.eclipse\.ui\.editors/org\.eclipse\.ui\.edit\.text\.(delimiter|goto).*"/>
    <activityPatternBinding activityId="org.clusterwright.rcp.ide" pattern=".*\.ConsolePreferencePage"/>
  </extension>
  <!-- The console's hidden page names this parent from the debugger, which we do not ship. The platform logs its absence. -->
  <extension point="org.eclipse.ui.preferencePages">
    <page id="org.eclipse.debug.ui.ConsolePreferencePage" name="Console" class="org.eclipse.ui.internal.dialogs.EmptyPreferencePage"/>
  </extension>

  <!-- ===== the Problems view follows the active design ===== -->
  <extension point="org.eclipse.ui.ide.markerSupport">
    <markerContentGeneratorExtension id="org.clusterwright.rcp.problems" generatorId="org.eclipse.ui.ide.problemsGenerator">
      <markerFieldConfiguration id="org.clusterwright.rcp.activeDesign" name="%problems.activeDesign" enabled="true" scope="ON_SELECTED_ONLY"/>
    </markerContentGeneratorExtension>
  </extension>

  <!-- ===== keys: a scheme of our own overrides the platform's without conflicts ===== -->
  <extension point="org.eclipse.ui.bindings">
    <scheme id="org.clusterwright.rcp.keys" name="%product.name" parentId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+N" commandId="org.clusterwright.ui.createDesign" schemeId="org.clusterwright.rcp.keys"/>
    <key sequence="M1+H" commandId="org.clusterwright.ui.search" schemeId="org.clusterwright.rcp.keys"/>
    <key sequence="M1+\" commandId="org.clusterwright.rcp.sideBySide" schemeId="org.clusterwright.rcp.keys"/>
    <key sequence="M1+Q" commandId="org.eclipse.ui.file.exit" schemeId="org.clusterwright.rcp.keys"/>
    <key sequence="F8" commandId="org.clusterwright.ui.nextTourStep" schemeId="org.clusterwright.rcp.keys"/>
    <key platform="gtk" sequence="M1+M3+1" commandId="org.eclipse.ui.perspectives.showPerspective" schemeId="org.clusterwright.rcp.keys">
      <parameter id="org.eclipse.ui.perspectives.showPerspective.perspectiveId" value="org.clusterwright.rcp.cluster"/>
    </key>
    <key platform="gtk" sequence="M1+M3+2" commandId="org.eclipse.ui.perspectives.showPerspective" schemeId="org.clusterwright.rcp.keys">
      <parameter id="org.eclipse.ui.perspectives.showPerspective.perspectiveId" value="org.clusterwright.rcp.whatIf"/>
    </key>
    <key platform="gtk" sequence="M1+M3+3" commandId="org.eclipse.ui.perspectives.showPerspective" schemeId="org.clusterwright.rcp.keys">
      <parameter id="org.eclipse.ui.perspectives.showPerspective.perspectiveId" value="org.clusterwright.rcp.operate"/>
    </key>
    <key sequence="M2+M3+D" commandId="org.eclipse.ui.views.showView" schemeId="org.clusterwright.rcp.keys">
      <parameter id="org.eclipse.ui.views.showView.viewId" value="org.clusterwright.ui.designs"/>
    </key>
    <!-- Windows reports AltGr as Ctrl+Alt. A key without a command removes one of Eclipse's. -->
    <key platform="win32" sequence="M2+M3+1" commandId="org.eclipse.ui.perspectives.showPerspective"
        schemeId="org.clusterwright.rcp.keys">
      <parameter id="org.eclipse.ui.perspectives.showPerspective.perspectiveId" value="org.clusterwright.rcp.cluster"/>
    </key>
    <key platform="win32" sequence="M2+M3+2" commandId="org.eclipse.ui.perspectives.showPerspective"
        schemeId="org.clusterwright.rcp.keys">
      <parameter id="org.eclipse.ui.perspectives.showPerspective.perspectiveId" value="org.clusterwright.rcp.whatIf"/>
    </key>
    <key platform="win32" sequence="M2+M3+3" commandId="org.eclipse.ui.perspectives.showPerspective"
        schemeId="org.clusterwright.rcp.keys">
      <parameter id="org.eclipse.ui.perspectives.showPerspective.perspectiveId" value="org.clusterwright.rcp.operate"/>
    </key>
    <key platform="win32" sequence="M2+M3+B" commandId="org.clusterwright.ui.toggleBeside"
        schemeId="org.clusterwright.rcp.keys"/>
    <key platform="win32" sequence="M2+M3+I" commandId="org.clusterwright.ui.import"
        schemeId="org.clusterwright.rcp.keys"/>
    <key platform="win32" sequence="M2+M3+E" commandId="org.clusterwright.ui.exportBundles"
        schemeId="org.clusterwright.rcp.keys"/>
    <key platform="win32" sequence="M2+M3+W" commandId="org.clusterwright.ui.generate"
        schemeId="org.clusterwright.rcp.keys"/>
    <key platform="win32" sequence="M2+M3+M" commandId="org.clusterwright.ui.widenGenerated"
        schemeId="org.clusterwright.rcp.keys"/>
    <key platform="win32" sequence="M2+M3+." commandId="org.clusterwright.ui.nextMade"
        schemeId="org.clusterwright.rcp.keys"/>
    <key platform="win32" sequence="M2+M3+," commandId="org.clusterwright.ui.previousMade"
        schemeId="org.clusterwright.rcp.keys"/>
    <key platform="win32" sequence="M2+M3+L" commandId="org.clusterwright.ui.onlyMade"
        schemeId="org.clusterwright.rcp.keys"/>
    <key platform="win32" sequence="M2+M3+[" commandId="org.eclipse.ui.edit.text.folding.collapse_all"
        contextId="org.clusterwright.ui.designText" schemeId="org.clusterwright.rcp.keys"/>
    <key platform="win32" sequence="M2+M3+]" commandId="org.eclipse.ui.edit.text.folding.expand_all"
        contextId="org.clusterwright.ui.designText" schemeId="org.clusterwright.rcp.keys"/>
    <key platform="win32" sequence="M1+M3+G" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="win32" sequence="M1+M3+T" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="win32" sequence="M1+M3+J" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"
        contextId="org.eclipse.ui.textEditorScope"/>
    <key platform="win32" sequence="M1+M3+/" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"
        contextId="org.eclipse.ui.textEditorScope"/>
  </extension>

  <!-- ===== commands ===== -->
  <extension point="org.eclipse.ui.handlers">
    <handler commandId="org.clusterwright.rcp.sideBySide" class="org.clusterwright.rcp.SideBySideHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.eclipse.ui.window.preferences" class="org.clusterwright.rcp.PreferencesHandler">
      <activeWhen><with variable="activeWorkbenchWindow"><instanceof value="org.eclipse.ui.IWorkbenchWindow"/></with></activeWhen>
    </handler>
  </extension>
  <extension point="org.eclipse.ui.commands">
    <command id="org.clusterwright.rcp.sideBySide" name="%command.sideBySide" description="%command.sideBySide.description" categoryId="org.eclipse.ui.category.window"/>
    <command id="org.clusterwright.rcp.openFile" name="%command.openFile" description="%command.openFile.description" categoryId="org.eclipse.ui.category.file"
        defaultHandler="org.clusterwright.rcp.OpenFileHandler"/>
  </extension>
</plugin>
