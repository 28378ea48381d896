-- Edits the open design with the keys of docs/design/editors.md, and prints what happens. For NeovimTest.
local function say(...) io.stdout:write(table.concat({ ... }, " "), "\n") end
local function await(what, condition) assert(vim.wait(150000, condition, 10), "timed out waiting for " .. what) end
local function press(keys, mode)
  vim.api.nvim_feedkeys(vim.api.nvim_replace_termcodes(keys, true, false, true), mode, false)
end
local function errors() return vim.diagnostic.get(0, { severity = vim.diagnostic.severity.ERROR }) end
local function go(pattern) assert(vim.fn.search(pattern, "cw") > 0, pattern) end

local function session()
  for _, pattern in ipairs({ "^cluster", "wait-for-all", "192.168.10.0/24", "rw,sync", "File server", "/srv/\\zsnfs",
    "fence-\\zsdevice", "prefer_\\zsnode1" }) do
    go(pattern)
    say("color", pattern, vim.fn.synIDattr(vim.fn.synID(vim.fn.line("."), vim.fn.col("."), 1), "name"))
  end

  await("a problem", function() return #errors() > 0 end)
  local problem = errors()[1]
  say("problem", problem.code, vim.fn.getline(problem.lnum + 1):sub(problem.col + 1, problem.end_col))

  -- The answer comes while Insert mode waits for a key.
  go("in pr\\zse {")
  local timer = vim.loop.new_timer()
  timer:start(10, 10, vim.schedule_wrap(function()
    if timer:is_active() and vim.fn.getline("."):find("prefer_node1") then
      timer:stop()
      vim.api.nvim_input("<Esc>")
    end
  end))
  press("a<C-x><C-o>", "mx!")
  await("the problem to go", function() return #errors() == 0 end)
  say("completed")

  go("in \\zsprefer_node1")
  vim.ui.input = function(options, answer)
    say("renaming", options.default)
    answer("first")
  end
  press("grn", "mx")
  await("the rename", function() return vim.fn.search("prefer_node1", "nw") == 0 end)
  vim.cmd("silent write")
end

local ok, failure = pcall(session)
if not ok then say(failure) end
vim.cmd(ok and "qall!" or "cquit")
