<?xml version="1.0" encoding="UTF-8" standalone="no"?>
<launchConfiguration type="org.eclipse.pde.ui.JunitLaunchConfig">
    <booleanAttribute key="askclear" value="false"/>
    <booleanAttribute key="automaticIncludeRequirements" value="true"/>
    <booleanAttribute key="clearws" value="true"/>
    <booleanAttribute key="default" value="false"/>
    <stringAttribute key="location" value="${workspace_loc}/../clusterwright-tests"/>
    <stringAttribute key="org.eclipse.jdt.junit.CONTAINER" value="=org.clusterwright.ui.tests"/>
    <stringAttribute key="org.eclipse.jdt.junit.TEST_KIND" value="org.eclipse.jdt.junit.loader.junit6"/>
    <stringAttribute key="org.eclipse.jdt.launching.PROJECT_ATTR" value="org.clusterwright.ui.tests"/>
    <stringAttribute key="org.eclipse.jdt.launching.VM_ARGUMENTS" value="-Xmx1g --enable-native-access=ALL-UNNAMED"/>
    <stringAttribute key="org.eclipse.jdt.launching.WORKING_DIRECTORY" value="${workspace_loc:org.clusterwright.ui.tests}"/>
    <stringAttribute key="product" value="org.clusterwright.rcp.product"/>
    <booleanAttribute key="run_in_ui_thread" value="true"/>
    <setAttribute key="selected_features">
        <setEntry value="org.clusterwright.feature:default"/>
    </setAttribute>
    <booleanAttribute key="useCustomFeatures" value="true"/>
    <booleanAttribute key="useProduct" value="true"/>
</launchConfiguration>
