package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

import org.eclipse.core.commands.CommandManager;
import org.eclipse.core.commands.ParameterizedCommand;
import org.eclipse.core.commands.contexts.ContextManager;
import org.eclipse.core.runtime.Platform;
import org.eclipse.jface.bindings.Binding;
import org.eclipse.jface.bindings.BindingManager;
import org.eclipse.jface.bindings.Scheme;
import org.eclipse.jface.bindings.keys.KeyBinding;
import org.eclipse.jface.bindings.keys.KeySequence;
import org.eclipse.ui.keys.IBindingService;
import org.junit.jupiter.api.Test;

class WindowsKeysTest {

	@Test
	void noShortcutTakesAnAltGrCharacterOnWindows() throws Exception {
		for (String locale : List.of("de_DE", "hu_HU", "sl_SI", "zh_CN")) {
			List<Binding> windows = bindings("win32", locale);
			assertEquals(List.of(), windows.stream().map(binding -> binding.getTriggerSequence().toString())
					.filter(keys -> keys.matches("ALT\\+CTRL\\+(SHIFT\\+)?.( .*)?")).toList(), locale);
			assertEquals(ownCommands(bindings("gtk", locale)), ownCommands(windows));
		}
	}

	private static List<String> ownCommands(List<Binding> bindings) {
		return bindings.stream().map(binding -> binding.getParameterizedCommand().getId())
				.filter(command -> command.contains("org.clusterwright")).sorted().toList();
	}

	private static List<Binding> bindings(String platform, String locale) throws Exception {
		IBindingService service = Workbench.window().getService(IBindingService.class);
		BindingManager manager = new BindingManager(new ContextManager(), new CommandManager());
		for (Scheme scheme : service.getDefinedSchemes()) {
			manager.getScheme(scheme.getId()).define(scheme.getName(), null, scheme.getParentId());
		}
		manager.setActiveScheme(manager.getScheme("org.clusterwright.rcp.keys"));
		manager.setPlatform(platform);
		manager.setLocale(locale);
		// The workbench itself drops the keys of other platforms as it reads them.
		CommandManager commands = new CommandManager();
		for (var key : Platform.getExtensionRegistry().getConfigurationElementsFor("org.eclipse.ui.bindings")) {
			if (key.getName().equals("key") && key.getAttribute("sequence") != null) {
				String id = key.getAttribute("commandId");
				manager.addBinding(new KeyBinding(KeySequence.getInstance(key.getAttribute("sequence")),
						id == null || id.isEmpty() ? null : new ParameterizedCommand(commands.getCommand(id), null),
						key.getAttribute("schemeId"),
						Objects.toString(key.getAttribute("contextId"), "org.eclipse.ui.contexts.window"),
						key.getAttribute("locale"), key.getAttribute("platform"), null, Binding.SYSTEM));
			}
		}
		Collection<?> active = manager.getActiveBindingsDisregardingContextFlat();
		return active.stream().map(Binding.class::cast).toList();
	}
}
