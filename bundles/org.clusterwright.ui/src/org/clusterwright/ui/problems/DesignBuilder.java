package org.clusterwright.ui.problems;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.editing.facts.MissingMacs;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.Preferences;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IMarker;
import org.eclipse.core.resources.IProject;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.resources.IResourceDelta;
import org.eclipse.core.resources.IWorkspace;
import org.eclipse.core.resources.IncrementalProjectBuilder;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.OperationCanceledException;
import org.eclipse.core.runtime.SubMonitor;
import org.eclipse.core.runtime.jobs.ISchedulingRule;
import org.eclipse.osgi.util.NLS;

/** Turns findings into the markers that the Problems view lists: those of the saved file, or of its editor ({@link LiveMarkers}). */
public final class DesignBuilder extends IncrementalProjectBuilder {
	public static final String ID = "org.clusterwright.ui.designBuilder";
	public static final String MARKER = "org.clusterwright.ui.problem";
	/** The marker's attribute that holds the stable code of the finding. */
	public static final String CODE = "code";
	/** A message may quote a name of any length, but a marker holds at most 64 KB. */
	private static final int LONGEST_MESSAGE = 2_000;

	@Override
	protected IProject[] build(int kind, Map<String, String> arguments, IProgressMonitor monitor) throws CoreException {
		List<IFile> designs = new ArrayList<>();
		IResourceDelta delta = kind == FULL_BUILD ? null : getDelta(getProject());
		if (delta == null) {
			getProject().accept(r -> add(r, designs));
		} else {
			delta.accept(d -> isGoneOrOnlyMarked(d) || add(d.getResource(), designs));
		}
		SubMonitor progress = SubMonitor.convert(monitor, Messages.problems_checking, designs.size());
		for (IFile design : designs) {
			check(design, progress.split(1));
		}
		return null;
	}

	private static boolean isGoneOrOnlyMarked(IResourceDelta delta) {
		return delta.getKind() == IResourceDelta.REMOVED || delta.getKind() == IResourceDelta.CHANGED && delta.getFlags() == IResourceDelta.MARKERS;
	}

	private static boolean add(IResource resource, List<IFile> designs) {
		if (resource instanceof IFile file && "cluster".equals(file.getFileExtension())) {
			designs.add(file);
		}
		return true;
	}

	@Override
	protected void clean(IProgressMonitor monitor) throws CoreException {
		clear(getProject());
	}

	static void clear(IProject project) throws CoreException {
		project.deleteMarkers(MARKER, true, IResource.DEPTH_INFINITE);
	}

	/** A file that cannot be read, a link to one that is gone for instance, is a problem of its own and none of the build, which has other files to look at. */
	static void check(IFile file, IProgressMonitor monitor) throws CoreException {
		mark(file, LiveMarkers.of(file).map(DesignBuilder::markers).orElseGet(() -> saved(file, monitor)));
	}

	private static List<Map<String, Object>> saved(IFile file, IProgressMonitor monitor) {
		try {
			return markers(findings(read(file), monitor));
		} catch (IOException e) {
			return List.of(Map.of(IMarker.MESSAGE, NLS.bind(Messages.problems_unreadable, file.getName(), e.getMessage()), IMarker.SEVERITY, IMarker.SEVERITY_ERROR));
		}
	}

	private static List<Map<String, Object>> markers(List<Finding> findings) {
		return Stream.concat(MissingMacs.in(findings).map(macs -> attributes(macs.first(), macs.message())).stream(),
				findings.stream().filter(finding -> finding.code() != Code.NIC_WITHOUT_MAC).filter(Preferences::shows)
						.map(finding -> attributes(finding, finding.message()))).toList();
	}

	/** Reuses the markers of problems that are still there, so that they stay selected in the Problems view. */
	private static synchronized void mark(IFile file, List<Map<String, Object>> checked) throws CoreException {
		if (!file.exists()) {
			return;
		}
		// An editor may have reported newer findings while the file was being checked.
		List<Map<String, Object>> wanted = LiveMarkers.of(file).map(DesignBuilder::markers).orElse(checked);
		Map<Object, Deque<IMarker>> unused = Stream.of(file.findMarkers(MARKER, true, IResource.DEPTH_ZERO))
				.sorted(Comparator.comparingInt(m -> m.getAttribute(IMarker.CHAR_START, 0)))
				.collect(Collectors.groupingBy(m -> m.getAttribute(IMarker.MESSAGE, ""), Collectors.toCollection(ArrayDeque::new)));
		file.getWorkspace().run(monitor -> {
			for (Map<String, Object> attributes : wanted) {
				IMarker marker = unused.getOrDefault(attributes.get(IMarker.MESSAGE), new ArrayDeque<>()).poll();
				if (marker == null || !marker.exists()) {
					file.createMarker(MARKER, attributes);
				} else if (!attributes.equals(marker.getAttributes())) {
					marker.setAttributes(attributes);
				}
			}
			file.getWorkspace().deleteMarkers(unused.values().stream().flatMap(Deque::stream).toArray(IMarker[]::new));
		}, null, IWorkspace.AVOID_UPDATE, null);
	}

	private static List<Finding> findings(byte[] bytes, IProgressMonitor monitor) {
		List<Finding> findings = switch (TextLimits.decode(bytes)) {
			case TextLimits.Decoded.Refused refused -> List.of(refused.finding());
			case TextLimits.Decoded.Text text -> DesignServices.language().validate(text.text(), monitor::isCanceled).findings();
		};
		if (monitor.isCanceled()) {
			throw new OperationCanceledException();
		}
		return findings;
	}

	private static byte[] read(IFile file) throws IOException {
		try (InputStream in = file.getContents(true)) {
			return in.readNBytes(TextLimits.MAX_BYTES + 1);
		} catch (CoreException e) {
			throw new IOException(e.getMessage(), e);
		}
	}

	private static Map<String, Object> attributes(Finding finding, String message) {
		int severity = switch (finding.severity()) {
			case ERROR -> IMarker.SEVERITY_ERROR;
			case WARNING -> IMarker.SEVERITY_WARNING;
			case INFO -> IMarker.SEVERITY_INFO;
		};
		int offset = finding.place().offset();
		return Map.of(IMarker.MESSAGE, shortened(message), IMarker.SEVERITY, severity, IMarker.LINE_NUMBER, finding.place().line(), IMarker.CHAR_START, offset, IMarker.CHAR_END,
				offset + finding.place().length(), CODE, finding.code().id());
	}

	/** Keeps the end, which says what to do. */
	private static String shortened(String message) {
		int half = LONGEST_MESSAGE / 2;
		return message.length() <= LONGEST_MESSAGE ? message : message.substring(0, half) + "\u2026" + message.substring(message.length() - half);
	}

	@Override
	public ISchedulingRule getRule(int kind, Map<String, String> arguments) {
		return getProject();
	}
}
