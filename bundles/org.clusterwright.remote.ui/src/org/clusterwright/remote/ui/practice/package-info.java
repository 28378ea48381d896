/**
 * The practice cluster on the desktop. {@code Practice} follows the one of a design and does its slow work in jobs, {@code PracticeBar} shows it, and {@code FaultMenu} breaks and heals it.
 * Connecting to its nodes is the business of the package {@code cluster}, as it is for real ones.
 */
package org.clusterwright.remote.ui.practice;
