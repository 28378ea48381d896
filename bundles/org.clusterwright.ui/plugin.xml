<?xml version="1.0" encoding="UTF-8"?>
<?eclipse version="3.4"?>
<plugin>
  <extension-point id="machineLogin" name="Reads new machines for the wizard"/>
  <extension-point id="remoteReader" name="Reads running nodes for the import wizard"/>

  <!-- ===== the design: content type, editor, documents ===== -->
  <extension point="org.eclipse.core.contenttype.contentTypes">
    <content-type id="org.clusterwright.ui.design" name="%contentType.design" base-type="org.eclipse.core.runtime.text" file-extensions="cluster" priority="high" default-charset="UTF-8"/>
  </extension>
  <extension point="org.eclipse.ui.editors">
    <editor id="org.clusterwright.ui.designEditor" name="%editor.design" icon="icons/design.svg" default="true"
        class="org.clusterwright.ui.editor.DesignEditor" contributorClass="org.clusterwright.ui.editor.DesignEditorContributor">
      <contentTypeBinding contentTypeId="org.clusterwright.ui.design"/>
    </editor>
  </extension>
  <extension point="org.eclipse.ui.editors.documentProviders">
    <provider id="org.clusterwright.ui.documents" extensions="cluster" class="org.clusterwright.ui.editor.source.DesignDocuments"/>
  </extension>
  <extension point="org.eclipse.core.filebuffers.documentSetup">
    <participant contentTypeId="org.clusterwright.ui.design" class="org.clusterwright.ui.editor.source.DesignPartitions"/>
  </extension>

  <!-- ===== problems: markers, builder, nature ===== -->
  <extension id="problem" name="%marker.problem" point="org.eclipse.core.resources.markers">
    <super type="org.eclipse.core.resources.problemmarker"/>
    <super type="org.eclipse.core.resources.textmarker"/>
    <attribute name="code"/>
    <persistent value="true"/>
  </extension>
  <extension id="designBuilder" name="%builder.design" point="org.eclipse.core.resources.builders">
    <builder hasNature="true"><run class="org.clusterwright.ui.problems.DesignBuilder"/></builder>
  </extension>
  <extension id="designNature" name="%nature.design" point="org.eclipse.core.resources.natures">
    <runtime><run class="org.clusterwright.ui.problems.DesignNature"/></runtime>
    <builder id="org.clusterwright.ui.designBuilder"/>
  </extension>
  <extension point="org.eclipse.ui.ide.markerResolution">
    <markerResolutionGenerator markerType="org.clusterwright.ui.problem" class="org.clusterwright.ui.problems.DesignResolutions"/>
  </extension>
  <!-- Saved markers get an annotation type without presentation: the open editor shows its own, live ones. -->
  <extension point="org.eclipse.ui.editors.annotationTypes">
    <type name="org.clusterwright.ui.savedProblem" markerType="org.clusterwright.ui.problem"/>
  </extension>

  <!-- ===== occurrences of a name; dark colours in css/dark.css ===== -->
  <extension point="org.eclipse.ui.editors.annotationTypes">
    <type name="org.clusterwright.ui.reference"/>
    <type name="org.clusterwright.ui.definition"/>
  </extension>
  <extension point="org.eclipse.ui.editors.markerAnnotationSpecification">
    <specification annotationType="org.clusterwright.ui.reference" label="%annotation.reference" icon="icons/reference.svg" textPreferenceKey="clusterwright.reference" textPreferenceValue="false"
        highlightPreferenceKey="clusterwright.reference.highlight" highlightPreferenceValue="true" colorPreferenceKey="clusterwright.reference.colour" colorPreferenceValue="205,222,245"
        overviewRulerPreferenceKey="clusterwright.reference.overview" overviewRulerPreferenceValue="true" verticalRulerPreferenceKey="clusterwright.reference.ruler" verticalRulerPreferenceValue="false"
        textStylePreferenceKey="clusterwright.reference.style" textStylePreferenceValue="NONE" presentationLayer="4" contributesToHeader="false"/>
    <specification annotationType="org.clusterwright.ui.definition" label="%annotation.definition" icon="icons/design.svg" textPreferenceKey="clusterwright.definition" textPreferenceValue="false"
        highlightPreferenceKey="clusterwright.definition.highlight" highlightPreferenceValue="true" colorPreferenceKey="clusterwright.definition.colour" colorPreferenceValue="246,220,180"
        overviewRulerPreferenceKey="clusterwright.definition.overview" overviewRulerPreferenceValue="true" verticalRulerPreferenceKey="clusterwright.definition.ruler" verticalRulerPreferenceValue="false"
        textStylePreferenceKey="clusterwright.definition.style" textStylePreferenceValue="NONE" presentationLayer="4" contributesToHeader="false"/>
  </extension>

  <!-- ===== views ===== -->
  <extension point="org.eclipse.search.searchResultViewPages">
    <viewPage id="org.clusterwright.ui.references" searchResultClass="org.clusterwright.ui.references.ReferencesResult" class="org.clusterwright.ui.references.ReferencesPage"/>
  </extension>
  <extension point="org.eclipse.ui.views">
    <category id="org.clusterwright.ui.views" name="%category.clusterwright"/>
    <view id="org.clusterwright.ui.generated" name="%view.generated" icon="icons/generated.svg" category="org.clusterwright.ui.views" class="org.clusterwright.ui.preview.GeneratedView"/>
    <view id="org.clusterwright.ui.help" name="%view.help" icon="icons/help.svg" category="org.clusterwright.ui.views" class="org.clusterwright.ui.help.HelpView"/>
    <view id="org.clusterwright.ui.guide" name="%view.guide" icon="icons/step.svg" category="org.clusterwright.ui.views" class="org.clusterwright.ui.help.GuideView"/>
    <view id="org.clusterwright.ui.diagram" name="%view.diagram" icon="icons/drbd.svg" category="org.clusterwright.ui.views" class="org.clusterwright.ui.diagram.DiagramView"
        allowMultiple="true"/>
    <view id="org.clusterwright.ui.whatIf" name="%view.whatIf" icon="icons/what-if.svg" category="org.clusterwright.ui.views" class="org.clusterwright.ui.whatif.WhatIfView"/>
  </extension>

  <!-- ===== designs tree, search, tour, preferences; their keys are in the product's scheme ===== -->
  <extension point="org.eclipse.ui.views">
    <view id="org.clusterwright.ui.designs" name="%view.designs" icon="icons/cluster.svg" category="org.clusterwright.ui.views" class="org.clusterwright.ui.browse.DesignsView"/>
    <view id="org.clusterwright.ui.tour" name="%view.tour" icon="icons/step.svg" category="org.clusterwright.ui.views" class="org.clusterwright.ui.start.TourView" restorable="false"/>
  </extension>
  <extension point="org.eclipse.ui.commands">
    <command id="org.clusterwright.ui.compareOther" name="%command.compareOther" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.compareSaves" name="%command.compareSaves" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.createDesign" name="%command.createDesign" categoryId="org.clusterwright.ui.commands" defaultHandler="org.clusterwright.ui.start.NewDesignHandler"/>
    <command id="org.clusterwright.ui.search" name="%command.search" categoryId="org.clusterwright.ui.commands" defaultHandler="org.clusterwright.ui.browse.SearchHandler"/>
    <command id="org.clusterwright.ui.saveRunbook" name="%command.saveRunbook" categoryId="org.clusterwright.ui.commands" defaultHandler="org.clusterwright.ui.generate.ManualHandler"/>
    <command id="org.clusterwright.ui.prove" name="%command.prove" description="%command.prove.description" categoryId="org.clusterwright.ui.commands" defaultHandler="org.clusterwright.ui.prove.ProveHandler"/>
    <command id="org.clusterwright.ui.saveAlertRules" name="%command.saveAlertRules"
        categoryId="org.clusterwright.ui.commands" defaultHandler="org.clusterwright.ui.monitoring.MonitoringHandler"/>
    <command id="org.clusterwright.ui.saveTestPlan" name="%command.saveTestPlan" categoryId="org.clusterwright.ui.commands" defaultHandler="org.clusterwright.ui.generate.ManualHandler"/>
    <command id="org.clusterwright.ui.startTour" name="%command.startTour" categoryId="org.clusterwright.ui.commands" defaultHandler="org.clusterwright.ui.start.TourView$Start"/>
    <command id="org.clusterwright.ui.nextTourStep" name="%command.nextTourStep" categoryId="org.clusterwright.ui.commands" defaultHandler="org.clusterwright.ui.start.TourView$Next"/>
  </extension>
  <extension point="org.eclipse.ui.preferencePages">
    <page id="org.clusterwright.ui.preferences" name="%category.clusterwright" class="org.clusterwright.ui.preferences.GeneralPage"/>
    <page id="org.clusterwright.ui.preferences.notes" name="%preferences.notes" category="org.clusterwright.ui.preferences" class="org.clusterwright.ui.preferences.NotesPage"/>
  </extension>

  <!-- ===== wizards ===== -->
  <extension point="org.eclipse.ui.newWizards">
    <category id="org.clusterwright.ui.new" name="%category.clusterwright"/>
    <wizard id="org.clusterwright.ui.newDesign" name="%wizard.design" icon="icons/design.svg" category="org.clusterwright.ui.new" class="org.clusterwright.ui.wizards.NewDesignWizard">
      <description>%wizard.design.description</description>
    </wizard>
    <wizard id="org.clusterwright.ui.newExample" name="%wizard.example" icon="icons/cluster.svg" category="org.clusterwright.ui.new" project="true" class="org.clusterwright.ui.wizards.ExamplesWizard">
      <description>%wizard.example.description</description>
    </wizard>
  </extension>
  <extension point="org.eclipse.ui.exportWizards">
    <category id="org.clusterwright.ui.export" name="%category.clusterwright"/>
    <wizard id="org.clusterwright.ui.exportBundles" name="%wizard.export" icon="icons/bundle.svg" category="org.clusterwright.ui.export" class="org.clusterwright.ui.export.ExportWizard">
      <description>%command.export.description</description>
    </wizard>
  </extension>

  <!-- ===== help: our view instead of the platform's browser, F1, the welcome page, guides ===== -->
  <extension id="help" point="org.eclipse.ui.helpSupport"><config class="org.clusterwright.ui.help.DesignHelp"/></extension>
  <extension point="org.eclipse.help.contexts"><contextProvider class="org.clusterwright.ui.help.DesignContexts"/></extension>
  <extension point="org.eclipse.ui.ide.markerHelp">
    <markerHelp markerType="org.clusterwright.ui.problem" helpContextProvider="org.clusterwright.ui.help.ProblemHelp"/>
  </extension>
  <extension point="org.eclipse.ui.intro">
    <intro id="org.clusterwright.ui.welcome" class="org.clusterwright.ui.start.WelcomePart" icon="icons/cluster.svg"/>
    <introProductBinding introId="org.clusterwright.ui.welcome" productId="org.clusterwright.rcp.product"/>
  </extension>
  <extension point="org.eclipse.ui.commands">
    <command id="org.clusterwright.ui.focusHelp" name="%command.focusHelp" description="%command.focusHelp.description" categoryId="org.clusterwright.ui.commands"
        defaultHandler="org.clusterwright.ui.help.FocusHelpHandler"/>
    <command id="org.clusterwright.ui.openHelp" name="%command.openHelp" description="%command.openHelp.description" categoryId="org.clusterwright.ui.commands"
        defaultHandler="org.clusterwright.ui.help.OpenHelpHandler">
      <commandParameter id="address" name="%parameter.address" optional="true"/>
    </command>
    <command id="org.clusterwright.ui.openGuide" name="%command.openGuide" description="%command.openGuide.description" categoryId="org.clusterwright.ui.commands"
        defaultHandler="org.clusterwright.ui.help.OpenGuideHandler">
      <commandParameter id="guide" name="%parameter.guide" optional="true"/>
    </command>
  </extension>
  <extension point="org.eclipse.ui.bindings">
    <key sequence="F1" commandId="org.clusterwright.ui.focusHelp" contextId="org.eclipse.ui.contexts.dialogAndWindow" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
  </extension>
  <extension point="org.eclipse.ui.menus">
    <menuContribution locationURI="menu:help?after=additions">
      <command commandId="org.clusterwright.ui.focusHelp"/>
      <command commandId="org.clusterwright.ui.openGuide" label="%guide.servers.menu" id="org.clusterwright.ui.guide.servers" icon="icons/step.svg">
        <parameter name="guide" value="servers"/>
      </command>
      <command commandId="org.clusterwright.ui.openGuide" label="%guide.stages.menu" id="org.clusterwright.ui.guide.stages" icon="icons/step.svg">
        <parameter name="guide" value="stages"/>
      </command>
    </menuContribution>
  </extension>

  <!-- ===== commands, handlers, menus, keys ===== -->
  <extension point="org.eclipse.ui.commands">
    <category id="org.clusterwright.ui.commands" name="%category.clusterwright"/>
    <command id="org.clusterwright.ui.formatDesign" name="%command.format" description="%command.format.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.toggleComment" name="%command.toggleComment" description="%command.toggleComment.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.insertFigure" name="%command.insertFigure" description="%command.insertFigure.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.addBlockComment" name="%command.addBlockComment" description="%command.addBlockComment.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.removeBlockComment" name="%command.removeBlockComment" description="%command.removeBlockComment.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.openDefinition" name="%command.openDefinition" description="%command.openDefinition.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.resetField" name="%command.resetField" description="%command.resetField.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.quickOutline" name="%command.quickOutline" description="%command.quickOutline.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.findReferences" name="%command.findReferences" description="%command.findReferences.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.rename" name="%command.rename" description="%command.rename.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.toggleOccurrences" name="%command.toggleOccurrences" description="%command.toggleOccurrences.description" categoryId="org.clusterwright.ui.commands">
      <state id="org.eclipse.ui.commands.toggleState"><class class="org.eclipse.ui.handlers.RegistryToggleState"><parameter name="default" value="true"/><parameter name="persisted" value="true"/></class></state>
    </command>
    <command id="org.clusterwright.ui.toggleBeside" name="%command.toggleBeside" description="%command.toggleBeside.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.generate" name="%command.generate" description="%command.generate.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.import" name="%command.import" description="%command.import.description" categoryId="org.clusterwright.ui.commands"
        defaultHandler="org.clusterwright.ui.imports.ImportHandler"/>
    <command id="org.clusterwright.ui.exportBundles" name="%command.export" description="%command.export.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.migrate" name="%command.migrate" description="%command.migrate.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.openOrigin" name="%command.openOrigin" description="%command.openOrigin.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.nextMade" name="%command.nextMade" description="%command.nextMade.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.previousMade" name="%command.previousMade" description="%command.previousMade.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.onlyMade" name="%command.onlyMade" description="%command.onlyMade.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.widenGenerated" name="%command.widenGenerated" description="%command.widenGenerated.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.crmSyntax" name="%command.crmSyntax" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.compareNodes" name="%command.compareNodes" description="%command.compareNodes.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.compareExport" name="%command.compareExport" description="%command.compareExport.description" categoryId="org.clusterwright.ui.commands"/>
    <command id="org.clusterwright.ui.compareFile" name="%command.compareFile" description="%command.compareFile.description" categoryId="org.clusterwright.ui.commands">
      <commandParameter id="path" name="%parameter.path" optional="true"/>
    </command>
    <command id="org.clusterwright.ui.compareFolder" name="%command.compareFolder" description="%command.compareFolder.description" categoryId="org.clusterwright.ui.commands">
      <commandParameter id="path" name="%parameter.path" optional="true"/>
    </command>
  </extension>
  <extension point="org.eclipse.core.expressions.definitions">
    <definition id="org.clusterwright.ui.filesAreShown">
      <or>
        <with variable="activeEditorId"><equals value="org.clusterwright.ui.designEditor"/></with>
        <with variable="activePartId"><equals value="org.clusterwright.ui.generated"/></with>
      </or>
    </definition>
    <definition id="org.clusterwright.ui.fieldHasFocus">
      <with variable="activeFocusControlId">
        <or>
          <equals value="org.clusterwright.ui.generatedText"/>
          <equals value="org.clusterwright.ui.generatedFilter"/>
          <equals value="org.clusterwright.ui.generatedTree"/>
        </or>
      </with>
    </definition>
    <definition id="org.clusterwright.ui.anyFieldHasFocus">
      <or>
        <reference definitionId="org.clusterwright.ui.fieldHasFocus"/>
        <with variable="activeFocusControlId"><equals value="org.clusterwright.ui.field"/></with>
      </or>
    </definition>
    <definition id="org.clusterwright.ui.designIsEdited">
      <with variable="activeEditorId"><equals value="org.clusterwright.ui.designEditor"/></with>
    </definition>
    <definition id="org.clusterwright.ui.designIsShown">
      <or>
        <reference definitionId="org.clusterwright.ui.designIsEdited"/>
        <with variable="activePartId"><or><equals value="org.clusterwright.ui.generated"/><equals value="org.clusterwright.ui.diagram"/><equals value="org.clusterwright.ui.whatIf"/><equals value="org.clusterwright.ui.designs"/></or></with>
      </or>
    </definition>
    <definition id="org.clusterwright.ui.designTextIsEdited">
      <and>
        <reference definitionId="org.clusterwright.ui.designIsEdited"/>
        <not>
          <with variable="activeContexts">
            <iterate operator="or" ifEmpty="false">
              <or><equals value="org.clusterwright.ui.designForm"/><equals value="org.clusterwright.ui.generatedText"/></or>
            </iterate>
          </with>
        </not>
      </and>
    </definition>
  </extension>
  <extension point="org.eclipse.ui.handlers">
    <handler commandId="org.clusterwright.ui.compareOther" class="org.clusterwright.ui.history.CompareDesignHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.compareSaves" class="org.clusterwright.ui.history.CompareDesignHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.formatDesign" class="org.clusterwright.ui.editor.source.FormatHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designTextIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.toggleComment" class="org.clusterwright.ui.editor.source.CommentHandler:TOGGLE_LINES">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designTextIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.insertFigure" class="org.clusterwright.ui.diagram.InsertFigureHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designTextIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.addBlockComment" class="org.clusterwright.ui.editor.source.CommentHandler:ADD_BLOCK">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designTextIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.removeBlockComment" class="org.clusterwright.ui.editor.source.CommentHandler:REMOVE_BLOCK">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designTextIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.openDefinition" class="org.clusterwright.ui.editor.source.OpenDefinitionHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.resetField" class="org.clusterwright.ui.editor.forms.ResetFieldHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.eclipse.jdt.ui.edit.text.java.correction.assist.proposals" class="org.clusterwright.ui.editor.forms.QuickFixHandler">
      <activeWhen>
        <with variable="activeContexts"><iterate operator="or" ifEmpty="false"><equals value="org.clusterwright.ui.designForm"/></iterate></with>
      </activeWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.quickOutline" class="org.clusterwright.ui.editor.source.QuickOutlineHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.findReferences" class="org.clusterwright.ui.references.FindReferencesHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.rename" class="org.clusterwright.ui.editor.rename.RenameHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.toggleOccurrences" class="org.clusterwright.ui.editor.source.ToggleOccurrencesHandler"/>
    <handler commandId="org.eclipse.ui.edit.text.folding.toggle" class="org.clusterwright.ui.editor.source.FoldingHandler">
      <activeWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.text.folding.collapse" class="org.clusterwright.ui.editor.source.FoldingHandler">
      <activeWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.text.folding.expand" class="org.clusterwright.ui.editor.source.FoldingHandler">
      <activeWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.text.folding.collapse_all" class="org.clusterwright.ui.editor.source.FoldingHandler">
      <activeWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.text.folding.expand_all" class="org.clusterwright.ui.editor.source.FoldingHandler">
      <activeWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></activeWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.toggleBeside" class="org.clusterwright.ui.editor.ToggleBesideHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.generate" class="org.clusterwright.ui.generate.GenerateHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsShown"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.migrate" class="org.clusterwright.ui.migrate.MigrateHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsShown"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.exportBundles" class="org.clusterwright.ui.export.ExportHandler">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsShown"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.openOrigin" class="org.clusterwright.ui.preview.PaneCommand:OPEN_ORIGIN">
      <enabledWhen><reference definitionId="org.clusterwright.ui.filesAreShown"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.nextMade" class="org.clusterwright.ui.preview.PaneCommand:NEXT_MADE">
      <enabledWhen><reference definitionId="org.clusterwright.ui.filesAreShown"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.previousMade" class="org.clusterwright.ui.preview.PaneCommand:PREVIOUS_MADE">
      <enabledWhen><reference definitionId="org.clusterwright.ui.filesAreShown"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.onlyMade" class="org.clusterwright.ui.preview.PaneCommand:ONLY_MADE">
      <enabledWhen><reference definitionId="org.clusterwright.ui.filesAreShown"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.crmSyntax" class="org.clusterwright.ui.preview.PaneCommand:CRM">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.widenGenerated" class="org.clusterwright.ui.preview.PaneCommand:WIDEN">
      <enabledWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></enabledWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.findReplace" class="org.clusterwright.ui.preview.PaneCommand:FIND">
      <activeWhen><reference definitionId="org.clusterwright.ui.fieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.findNext" class="org.clusterwright.ui.preview.PaneCommand:FIND_NEXT">
      <activeWhen><reference definitionId="org.clusterwright.ui.fieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.findPrevious" class="org.clusterwright.ui.preview.PaneCommand:FIND_PREVIOUS">
      <activeWhen><reference definitionId="org.clusterwright.ui.fieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.text.toggleWordWrap" class="org.clusterwright.ui.preview.PaneCommand:WRAP">
      <activeWhen><reference definitionId="org.clusterwright.ui.fieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.window.activateEditor" class="org.clusterwright.ui.preview.PaneCommand:TO_DESIGN">
      <activeWhen><reference definitionId="org.clusterwright.ui.fieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.compareNodes" class="org.clusterwright.ui.compare.CompareCommand:NODE">
      <enabledWhen><reference definitionId="org.clusterwright.ui.filesAreShown"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.compareExport" class="org.clusterwright.ui.compare.CompareCommand:EXPORT">
      <enabledWhen><reference definitionId="org.clusterwright.ui.filesAreShown"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.compareFile" class="org.clusterwright.ui.compare.CompareCommand:FILE">
      <enabledWhen><reference definitionId="org.clusterwright.ui.filesAreShown"/></enabledWhen>
    </handler>
    <handler commandId="org.clusterwright.ui.compareFolder" class="org.clusterwright.ui.compare.CompareCommand:FOLDER">
      <enabledWhen><reference definitionId="org.clusterwright.ui.filesAreShown"/></enabledWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.cut" class="org.clusterwright.ui.preview.FieldCommand:CUT">
      <activeWhen><reference definitionId="org.clusterwright.ui.anyFieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.copy" class="org.clusterwright.ui.preview.FieldCommand:COPY">
      <activeWhen><reference definitionId="org.clusterwright.ui.anyFieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.paste" class="org.clusterwright.ui.preview.FieldCommand:PASTE">
      <activeWhen><reference definitionId="org.clusterwright.ui.anyFieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.delete" class="org.clusterwright.ui.preview.FieldCommand:DELETE">
      <activeWhen><reference definitionId="org.clusterwright.ui.anyFieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.selectAll" class="org.clusterwright.ui.preview.FieldCommand:SELECT_ALL">
      <activeWhen><reference definitionId="org.clusterwright.ui.anyFieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.undo" class="org.clusterwright.ui.preview.FieldCommand:UNDO">
      <activeWhen><reference definitionId="org.clusterwright.ui.fieldHasFocus"/></activeWhen>
    </handler>
    <handler commandId="org.eclipse.ui.edit.redo" class="org.clusterwright.ui.preview.FieldCommand:REDO">
      <activeWhen><reference definitionId="org.clusterwright.ui.fieldHasFocus"/></activeWhen>
    </handler>
  </extension>
  <extension point="org.eclipse.ui.menus">
    <menuContribution locationURI="menu:org.eclipse.ui.main.menu?after=additions">
      <menu id="org.clusterwright.ui.design" label="%menu.design">
        <command commandId="org.clusterwright.ui.generate" icon="icons/generate.svg" mnemonic="G"/>
        <command commandId="org.clusterwright.ui.exportBundles" icon="icons/bundle.svg" mnemonic="E"/>
        <menu id="org.clusterwright.ui.documents" label="%menu.documents">
          <command commandId="org.clusterwright.ui.saveRunbook" mnemonic="b"/>
          <command commandId="org.clusterwright.ui.saveTestPlan" mnemonic="T"/>
          <command commandId="org.clusterwright.ui.saveAlertRules" mnemonic="A"/>
        </menu>
        <command commandId="org.clusterwright.ui.prove" mnemonic="v"/>
        <separator name="additions" visible="true"/>
        <separator name="source" visible="true"/>
        <menu id="org.clusterwright.ui.source" label="%menu.source">
          <command commandId="org.clusterwright.ui.rename" mnemonic="%command.rename.mnemonic"/>
          <command commandId="org.clusterwright.ui.formatDesign" mnemonic="%command.format.mnemonic"/>
          <menu id="org.clusterwright.ui.comments" label="%menu.comments">
            <command commandId="org.clusterwright.ui.toggleComment" mnemonic="%command.toggleComment.mnemonic"/>
            <command commandId="org.clusterwright.ui.addBlockComment" mnemonic="A"/>
            <command commandId="org.clusterwright.ui.removeBlockComment" mnemonic="R"/>
            <command commandId="org.clusterwright.ui.insertFigure" mnemonic="%command.insertFigure.mnemonic"/>
          </menu>
          <menu id="org.clusterwright.ui.folding" label="%menu.folding">
            <command commandId="org.eclipse.ui.edit.text.folding.toggle" label="%folding.toggle"/>
            <command commandId="org.eclipse.ui.edit.text.folding.collapse"/>
            <command commandId="org.eclipse.ui.edit.text.folding.expand"/>
            <command commandId="org.eclipse.ui.edit.text.folding.collapse_all"/>
            <command commandId="org.eclipse.ui.edit.text.folding.expand_all"/>
          </menu>
          <command commandId="org.clusterwright.ui.toggleOccurrences" style="toggle" mnemonic="%command.toggleOccurrences.mnemonic"/>
          <command commandId="org.eclipse.ui.edit.text.toggleWordWrap" style="toggle" label="%wordWrap" mnemonic="%wordWrap.mnemonic"/>
          <command commandId="org.eclipse.ui.edit.text.toggleShowWhitespaceCharacters" style="toggle" mnemonic="%whitespace.mnemonic"/>
        </menu>
      </menu>
    </menuContribution>
    <menuContribution locationURI="menu:navigate?after=open.ext">
      <command commandId="org.clusterwright.ui.openDefinition" mnemonic="%command.openDefinition.mnemonic"/>
      <command commandId="org.clusterwright.ui.findReferences" mnemonic="%command.findReferences.mnemonic"/>
      <command commandId="org.clusterwright.ui.quickOutline" mnemonic="%command.quickOutline.mnemonic"/>
      <separator name="org.clusterwright.ui.generatedLines" visible="true"/>
      <command commandId="org.clusterwright.ui.nextMade" icon="icons/next-made.svg"/>
      <command commandId="org.clusterwright.ui.previousMade"/>
    </menuContribution>
    <menuContribution locationURI="popup:#TextEditorContext?after=group.edit">
      <command commandId="org.clusterwright.ui.formatDesign">
        <visibleWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></visibleWhen>
      </command>
      <command commandId="org.clusterwright.ui.rename">
        <visibleWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></visibleWhen>
      </command>
      <command commandId="org.clusterwright.ui.openDefinition">
        <visibleWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></visibleWhen>
      </command>
      <command commandId="org.clusterwright.ui.findReferences">
        <visibleWhen><reference definitionId="org.clusterwright.ui.designIsEdited"/></visibleWhen>
      </command>
    </menuContribution>
    <menuContribution locationURI="popup:org.clusterwright.ui.outline?after=additions">
      <command commandId="org.clusterwright.ui.rename"/>
      <command commandId="org.clusterwright.ui.findReferences"/>
    </menuContribution>
    <menuContribution locationURI="menu:org.clusterwright.ui.design?endof=additions">
      <command commandId="org.clusterwright.ui.toggleBeside" icon="icons/beside.svg" style="toggle" mnemonic="S"/>
      <command commandId="org.clusterwright.ui.widenGenerated" icon="icons/widen.svg"/>
      <menu id="org.clusterwright.ui.compareDesign" label="%menu.compareDesign">
        <command commandId="org.clusterwright.ui.compareSaves" label="%compare.withSaves"/>
        <separator name="applied"/>
        <command commandId="org.clusterwright.ui.compareOther" label="%compare.withOther"/>
      </menu>
      <menu id="org.clusterwright.ui.compare" label="%menu.compare">
        <command commandId="org.clusterwright.ui.compareNodes" label="%compare.withNodes" icon="icons/compare.svg"/>
        <command commandId="org.clusterwright.ui.compareExport" label="%compare.withExport"/>
        <command commandId="org.clusterwright.ui.compareFile" label="%compare.withFile"/>
        <command commandId="org.clusterwright.ui.compareFolder" label="%compare.withFolder"/>
      </menu>
      <command commandId="org.eclipse.ui.views.showView" label="%view.whatIf" icon="icons/what-if.svg" mnemonic="W">
        <parameter name="org.eclipse.ui.views.showView.viewId" value="org.clusterwright.ui.whatIf"/>
      </command>
      <command commandId="org.clusterwright.ui.migrate"/>
    </menuContribution>
    <menuContribution locationURI="toolbar:org.eclipse.ui.main.toolbar?after=additions">
      <toolbar id="org.clusterwright.ui.toolbar">
        <command commandId="org.clusterwright.ui.toggleBeside" icon="icons/beside.svg" style="toggle"/>
        <command commandId="org.clusterwright.ui.generate" icon="icons/generate.svg"/>
        <command commandId="org.clusterwright.ui.exportBundles" icon="icons/bundle.svg"/>
      </toolbar>
    </menuContribution>
    <menuContribution locationURI="toolbar:org.clusterwright.ui.generated.tools">
      <command commandId="org.clusterwright.ui.onlyMade" icon="icons/only-made.svg" style="toggle"/>
      <command commandId="org.clusterwright.ui.nextMade" icon="icons/next-made.svg"/>
      <command commandId="org.clusterwright.ui.compareNodes" icon="icons/compare.svg" style="pulldown" id="org.clusterwright.ui.compare.drop"/>
      <command commandId="org.clusterwright.ui.generate" icon="icons/generate.svg"/>
      <command commandId="org.clusterwright.ui.exportBundles" icon="icons/bundle.svg"/>
    </menuContribution>
    <menuContribution locationURI="menu:org.clusterwright.ui.compare.drop">
      <command commandId="org.clusterwright.ui.compareNodes" icon="icons/compare.svg"/>
      <command commandId="org.clusterwright.ui.compareExport"/>
      <command commandId="org.clusterwright.ui.compareFile"/>
      <command commandId="org.clusterwright.ui.compareFolder"/>
    </menuContribution>
    <menuContribution locationURI="popup:org.clusterwright.ui.generated.text?after=edit">
      <command commandId="org.eclipse.ui.edit.cut" mnemonic="t"/>
      <command commandId="org.eclipse.ui.edit.copy" mnemonic="C"/>
      <command commandId="org.eclipse.ui.edit.paste" mnemonic="P"/>
      <command commandId="org.eclipse.ui.edit.selectAll" mnemonic="A"/>
    </menuContribution>
    <menuContribution locationURI="popup:org.clusterwright.ui.generated.text?after=additions">
      <command commandId="org.clusterwright.ui.openOrigin"/>
      <command commandId="org.clusterwright.ui.nextMade" icon="icons/next-made.svg"/>
      <separator name="org.clusterwright.ui.compare" visible="true"/>
      <command commandId="org.clusterwright.ui.compareNodes" icon="icons/compare.svg"/>
      <command commandId="org.clusterwright.ui.compareExport"/>
    </menuContribution>
    <menuContribution locationURI="popup:org.clusterwright.ui.generated.files?after=additions">
      <command commandId="org.clusterwright.ui.openOrigin"/>
      <command commandId="org.clusterwright.ui.nextMade" icon="icons/next-made.svg"/>
      <command commandId="org.clusterwright.ui.onlyMade" icon="icons/only-made.svg" style="toggle"/>
      <separator name="org.clusterwright.ui.compare" visible="true"/>
      <command commandId="org.clusterwright.ui.compareNodes" icon="icons/compare.svg"/>
      <command commandId="org.clusterwright.ui.compareExport"/>
      <command commandId="org.clusterwright.ui.compareFile"/>
      <command commandId="org.clusterwright.ui.compareFolder"/>
      <separator name="org.clusterwright.ui.output" visible="true"/>
      <command commandId="org.clusterwright.ui.generate" icon="icons/generate.svg"/>
      <command commandId="org.clusterwright.ui.exportBundles" icon="icons/bundle.svg"/>
    </menuContribution>
  </extension>
  <extension point="org.eclipse.ui.commandImages">
    <image commandId="org.clusterwright.ui.createDesign" icon="icons/design.svg"/>
    <image commandId="org.clusterwright.ui.search" icon="icons/search.svg"/>
    <image commandId="org.clusterwright.ui.import" icon="icons/import.svg"/>
    <image commandId="org.clusterwright.ui.toggleOccurrences" icon="icons/occurrences.svg"/>
    <image commandId="org.clusterwright.ui.findReferences" icon="icons/reference.svg"/>
  </extension>
  <extension point="org.eclipse.ui.contexts">
    <context id="org.clusterwright.ui.designOutline" name="%context.designOutline" parentId="org.eclipse.ui.contexts.window"/>
    <context id="org.clusterwright.ui.generatedText" name="%context.generatedText" parentId="org.eclipse.ui.contexts.window"/>
    <context id="org.clusterwright.ui.designText" name="%context.designText" parentId="org.eclipse.ui.textEditorScope"/>
    <context id="org.clusterwright.ui.designForm" name="%context.designForm" parentId="org.eclipse.ui.contexts.window"/>
  </extension>
  <extension point="org.eclipse.ui.bindings">
    <key platform="gtk" sequence="M1+M3+B" commandId="org.clusterwright.ui.toggleBeside" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="gtk" sequence="M1+M3+I" commandId="org.clusterwright.ui.import" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="gtk" sequence="M1+M3+E" commandId="org.clusterwright.ui.exportBundles" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="gtk" sequence="M1+M3+W" commandId="org.clusterwright.ui.generate" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="F3" commandId="org.clusterwright.ui.openOrigin" contextId="org.clusterwright.ui.generatedText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+K" commandId="org.eclipse.ui.edit.findNext" contextId="org.clusterwright.ui.generatedText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+K" commandId="org.eclipse.ui.edit.findPrevious" contextId="org.clusterwright.ui.generatedText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="gtk" sequence="M1+M3+M" commandId="org.clusterwright.ui.widenGenerated" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="gtk" sequence="M1+M3+." commandId="org.clusterwright.ui.nextMade" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="gtk" sequence="M1+M3+," commandId="org.clusterwright.ui.previousMade" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="gtk" sequence="M1+M3+O" commandId="org.clusterwright.ui.onlyMade" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M2+M3+C N" commandId="org.clusterwright.ui.compareNodes" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M2+M3+C E" commandId="org.clusterwright.ui.compareExport" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M2+M3+C F" commandId="org.clusterwright.ui.compareFile" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M2+M3+C D" commandId="org.clusterwright.ui.compareFolder" contextId="org.eclipse.ui.contexts.window" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+F" commandId="org.clusterwright.ui.formatDesign" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+/" commandId="org.clusterwright.ui.toggleComment" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+/" commandId="org.clusterwright.ui.addBlockComment" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+\" commandId="org.clusterwright.ui.removeBlockComment" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M3+BS" commandId="org.clusterwright.ui.resetField" contextId="org.clusterwright.ui.designForm" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="F3" commandId="org.clusterwright.ui.openDefinition" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+O" commandId="org.clusterwright.ui.quickOutline" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+G" commandId="org.clusterwright.ui.findReferences" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M2+M3+R" commandId="org.clusterwright.ui.rename" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M2+M3+O" commandId="org.clusterwright.ui.toggleOccurrences" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+G" commandId="org.clusterwright.ui.findReferences" contextId="org.clusterwright.ui.designOutline" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M2+M3+R" commandId="org.clusterwright.ui.rename" contextId="org.clusterwright.ui.designOutline" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+[" commandId="org.eclipse.ui.edit.text.folding.collapse" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key sequence="M1+M2+]" commandId="org.eclipse.ui.edit.text.folding.expand" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="gtk" sequence="M1+M3+[" commandId="org.eclipse.ui.edit.text.folding.collapse_all" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
    <key platform="gtk" sequence="M1+M3+]" commandId="org.eclipse.ui.edit.text.folding.expand_all" contextId="org.clusterwright.ui.designText" schemeId="org.eclipse.ui.defaultAcceleratorConfiguration"/>
  </extension>

  <!-- ===== colours: light here, dark in css/dark.css ===== -->
  <extension point="org.eclipse.ui.themes">
    <themeElementCategory id="org.clusterwright.ui.colours" label="%category.clusterwright"><description>%colours.description</description></themeElementCategory>
    <colorDefinition id="org.clusterwright.ui.colour.keyword" label="%colour.keyword" categoryId="org.clusterwright.ui.colours" value="127,0,85"/>
    <colorDefinition id="org.clusterwright.ui.colour.parameter" label="%colour.parameter" categoryId="org.clusterwright.ui.colours" value="0,92,128"/>
    <colorDefinition id="org.clusterwright.ui.colour.name" label="%colour.name" categoryId="org.clusterwright.ui.colours" value="20,20,20"/>
    <colorDefinition id="org.clusterwright.ui.colour.reference" label="%colour.reference" categoryId="org.clusterwright.ui.colours" value="0,70,180"/>
    <colorDefinition id="org.clusterwright.ui.colour.number" label="%colour.number" categoryId="org.clusterwright.ui.colours" value="150,75,0"/>
    <colorDefinition id="org.clusterwright.ui.colour.string" label="%colour.string" categoryId="org.clusterwright.ui.colours" value="40,100,30"/>
    <colorDefinition id="org.clusterwright.ui.colour.comment" label="%colour.comment" categoryId="org.clusterwright.ui.colours" value="105,115,125"/>
    <colorDefinition id="org.clusterwright.ui.colour.helpCode" label="%colour.helpCode" categoryId="org.clusterwright.ui.colours" value="243,245,247"/>
    <colorDefinition id="org.clusterwright.ui.colour.helpAdded" label="%colour.helpAdded" categoryId="org.clusterwright.ui.colours" value="218,242,218"/>
    <colorDefinition id="org.clusterwright.ui.colour.helpNote" label="%colour.helpNote" categoryId="org.clusterwright.ui.colours" value="230,240,250"/>
    <colorDefinition id="org.clusterwright.ui.colour.helpWarning" label="%colour.helpWarning" categoryId="org.clusterwright.ui.colours" value="255,240,208"/>
    <colorDefinition id="org.clusterwright.ui.colour.made" label="%colour.made" categoryId="org.clusterwright.ui.colours" value="255,236,170"/>
    <colorDefinition id="org.clusterwright.ui.colour.shared" label="%colour.shared" categoryId="org.clusterwright.ui.colours" value="253,248,227"/>
    <colorDefinition id="org.clusterwright.ui.colour.edited" label="%colour.edited" categoryId="org.clusterwright.ui.colours" value="42,127,212"/>
    <colorDefinition id="org.clusterwright.ui.colour.diffAdded" label="%colour.diffAdded" categoryId="org.clusterwright.ui.colours" value="214,242,214"/>
    <colorDefinition id="org.clusterwright.ui.colour.diffRemoved" label="%colour.diffRemoved" categoryId="org.clusterwright.ui.colours" value="255,220,220"/>
    <colorDefinition id="org.clusterwright.ui.colour.unexpected" label="%colour.unexpected" categoryId="org.clusterwright.ui.colours" value="255,205,200"/>
  </extension>
  <extension point="org.eclipse.e4.ui.css.swt.theme">
    <stylesheet uri="css/dark.css"><themeid refid="org.eclipse.e4.ui.css.theme.e4_dark"/></stylesheet>
  </extension>
</plugin>
