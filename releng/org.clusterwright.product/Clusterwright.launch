<?xml version="1.0" encoding="UTF-8" standalone="no"?>
<launchConfiguration type="org.eclipse.pde.ui.RuntimeWorkbench">
    <booleanAttribute key="automaticIncludeRequirements" value="true"/>
    <booleanAttribute key="default" value="false"/>
    <stringAttribute key="location" value="${workspace_loc}/../clusterwright-runtime"/>
    <stringAttribute key="org.eclipse.jdt.launching.VM_ARGUMENTS" value="-Xmx1g --enable-native-access=ALL-UNNAMED"/>
    <stringAttribute key="product" value="org.clusterwright.rcp.product"/>
    <stringAttribute key="productFile" value="/org.clusterwright.product/clusterwright.product"/>
    <setAttribute key="selected_features">
        <setEntry value="org.clusterwright.feature:default"/>
    </setAttribute>
    <booleanAttribute key="useCustomFeatures" value="true"/>
    <booleanAttribute key="useProduct" value="true"/>
</launchConfiguration>
