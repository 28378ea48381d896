/** The import wizard. {@link ImportModel} holds what its pages share; the work is done by {@code core.imports} and {@code core.imports.merge}. */
package org.clusterwright.ui.imports;
