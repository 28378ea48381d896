/** The dialog and the commands for constraints, which the forms and the diagram share. */
package org.clusterwright.ui.constraints;
