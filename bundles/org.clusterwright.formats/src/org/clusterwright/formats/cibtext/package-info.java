/**
 * Turns the text that pcs and crmsh print or read into the CIB that they would write, without running anything.
 * {@code CibText} is the entry. {@code CommandText} walks through a text and hands each piece to a {@code Crm*} class,
 * a {@code Pcs*} class for commands, or a {@code Listed*} class for what pcs prints. They all build one {@code
 * TextCib}.
 */
package org.clusterwright.formats.cibtext;
