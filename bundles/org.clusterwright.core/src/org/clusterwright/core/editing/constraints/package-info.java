/** Lists, adds, changes and removes Pacemaker's constraints, for the forms and the diagram. */
package org.clusterwright.core.editing.constraints;
