<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="text/x-cluster-design">
    <comment>Cluster design</comment>
    <sub-class-of type="text/plain"/>
    <icon name="clusterwright"/>
    <glob pattern="*.cluster"/>
  </mime-type>
</mime-info>
