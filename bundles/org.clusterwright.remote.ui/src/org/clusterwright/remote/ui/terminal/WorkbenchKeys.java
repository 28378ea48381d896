package org.clusterwright.remote.ui.terminal;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import org.eclipse.core.commands.common.CommandException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.bindings.Binding;
import org.eclipse.jface.bindings.keys.KeySequence;
import org.eclipse.jface.bindings.keys.KeyStroke;
import org.eclipse.jface.bindings.keys.SWTKeySupport;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.ui.IWorkbenchCommandConstants;
import org.eclipse.ui.IWorkbenchPartSite;
import org.eclipse.ui.contexts.IContextActivation;
import org.eclipse.ui.contexts.IContextService;
import org.eclipse.ui.handlers.IHandlerService;
import org.eclipse.ui.keys.IBindingService;

/**
 * Keeps the workbench's keys away from a terminal that has the keyboard: Ctrl+W, F5 or Alt+F belong to the shell. What stays the workbench's are keys that no terminal can send, Ctrl+Shift with
 * another key, the terminals' own ones, and Ctrl+F6 to Ctrl+F8 and the perspectives' keys, with which one leaves.
 */
final class WorkbenchKeys {
	private static final String CONTEXT = "org.clusterwright.remote.ui.terminalFocus";
	private static final Set<Integer> LEAVING = Set.of(SWT.F6, SWT.F7, SWT.F8);

	private final IWorkbenchPartSite site;
	private final Map<MenuItem, String> mnemonics = new LinkedHashMap<>();
	private IContextActivation context;

	WorkbenchKeys(IWorkbenchPartSite site) {
		this.site = site;
	}

	/** A terminal has got or lost the keyboard. */
	void focused(boolean now) {
		site.getService(IBindingService.class).setKeyFilterEnabled(!now);
		IContextService contexts = site.getService(IContextService.class);
		if (context != null) {
			contexts.deactivateContext(context);
			context = null;
		}
		if (now) {
			context = contexts.activateContext(CONTEXT);
			hideMnemonics();
		} else {
			mnemonics.forEach((item, text) -> {
				if (!item.isDisposed()) {
					item.setText(text);
				}
			});
			mnemonics.clear();
		}
	}

	/** The window opens its menus by Alt and a letter before anybody else sees the key. */
	private void hideMnemonics() {
		Menu bar = site.getShell().getMenuBar();
		if (bar != null && mnemonics.isEmpty()) {
			for (MenuItem item : bar.getItems()) {
				if (item.getText().contains("&")) {
					mnemonics.put(item, item.getText());
					item.setText(item.getText().replace("&", ""));
				}
			}
		}
	}

	/** Runs the command of a key that is the workbench's; false for the shell's keys. */
	boolean takes(Event event) {
		KeySequence sequence = KeySequence.getInstance(stroke(event));
		Binding binding = sequence.isComplete() ? site.getService(IBindingService.class).getPerfectMatch(sequence) : null;
		if (binding == null || binding.getParameterizedCommand() == null || !isOurs(event, binding)) {
			return false;
		}
		try {
			site.getService(IHandlerService.class).executeCommand(binding.getParameterizedCommand(), event);
		} catch (CommandException e) {
			// It cannot be done now, as copying without a selection.
			ILog.of(WorkbenchKeys.class).info(e.getMessage());
		}
		return true;
	}

	private static KeyStroke stroke(Event event) {
		return SWTKeySupport.convertAcceleratorToKeyStroke(SWTKeySupport.convertEventToUnmodifiedAccelerator(event));
	}

	private static boolean isOurs(Event event, Binding binding) {
		boolean control = (event.stateMask & SWT.MOD1) != 0;
		boolean perspective = binding.getParameterizedCommand().getId()
				.equals(IWorkbenchCommandConstants.PERSPECTIVES_SHOW_PERSPECTIVE);
		return control && ((event.stateMask & SWT.SHIFT) != 0 || LEAVING.contains(event.keyCode)) || perspective
				|| binding.getContextId().equals(CONTEXT);
	}
}
