/** The generated CIB in the words of crmsh, to read and to edit. */
package org.clusterwright.core.editing.crm;
