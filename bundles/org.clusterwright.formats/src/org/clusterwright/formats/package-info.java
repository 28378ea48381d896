/**
 * Native files: what each format shares. A format is a package below this one and a line in
 * {@code NativeFormats}; see {@code docs/develop/extending.md}.
 * <p>
 * Formats write through {@link TracedWriter}, so every character of a file has the origin that made it. A {@link NativeFile} is a whole file, a patch (an awk program for a file that the node has) or a step (a script of the
 * procedure). The names in {@link Procedure} give the steps their order. A {@link StepScript} refuses the wrong machine, asks before it destroys anything, and can be run again.
 */
package org.clusterwright.formats;
