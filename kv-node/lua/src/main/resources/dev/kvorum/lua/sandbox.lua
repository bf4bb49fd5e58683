-- Runs once in each new state, and leaves the globals that scripts see. The table host has the Java functions
-- that only this file may call.
local host = host
local error, type, rawget, tonumber, pcall, unpack = error, type, rawget, tonumber, pcall, unpack
local insert, remove, sort, concat, sub = table.insert, table.remove, table.sort, table.concat, string.sub
local spend, fail, search, gsub, kilobytes = host.spend, host.fail, host.search, host.gsub, gcinfo

-- An error must not unwind Java's frames. So Java switches this hook on and returns, and the hook raises the error.
debug.sethook(function() error(host.pending(), 0) end, '', 1e9)

for name in ('coroutine debug dofile gcinfo getfenv load loadfile loadstring newproxy print setfenv'):gmatch('%S+') do
  _G[name] = nil
end
string.dump = nil

-- As in Redis, pcall shows the error of a command as a string.
local function caught(ok, ...)
  if not ok and type((...)) == 'table' and type(rawget(..., 'err')) == 'string' then
    return false, rawget(..., 'err')
  end
  return ok, ...
end
function _G.pcall(...) return caught(pcall(...)) end

-- Lua would call the handler of a hook's error inside that hook, where no instruction is counted.
local function handled(handler, ok, ...)
  if ok then return ok, ... end
  local _, result = pcall(handler, ...)
  return false, result
end
function xpcall(body, handler) return handled(handler, pcall(body)) end

-- The collector's settings would outlast the script.
function collectgarbage(option) return option == 'count' and kilobytes() or 0 end

-- Lua's C functions cut positions to 32 bits, and their sums can overflow.
local function position(value)
  value = tonumber(value) or fail('bad position (number expected, got ' .. type(value) .. ')')
  return value > -1e9 and value < 1e9 and value or fail('position out of bounds')
end

function _G.unpack(list, from, to)
  if type(list) ~= 'table' then fail("bad argument #1 to 'unpack' (table expected, got " .. type(list) .. ')') end
  if from == nil and to == nil and #list < 1e9 then return unpack(list) end
  return unpack(list, from and position(from), position(to or #list))
end

-- Both move all later elements in one instruction, and a table with holes can have any length.
local function shift(list, at)
  at = position(at)
  spend((position(#list) - at) / 4)
  return at
end
function table.insert(list, at, ...)
  if select('#', ...) == 0 then return insert(list, at) end
  return insert(list, shift(list, at), ...)
end
function table.remove(list, at) return remove(list, at and shift(list, at)) end

local function less(a, b) return a < b end
function table.sort(list, before) return sort(list, before or less) end

function string.gmatch(text, pattern)
  local at = 1
  local function step(first, last, ...)
    if not first then return end
    at = (last < first and first or last) + 1
    return ...
  end
  if type(pattern) == 'string' and sub(pattern, 1, 1) == '^' then pattern = '%' .. pattern end
  return function() return step(search(text, pattern, at)) end
end
string.gfind = string.gmatch

-- Java never calls back into a script, so tables and functions as replacements are handled here.
function string.gsub(text, pattern, by, most)
  local kind = type(by)
  if kind ~= 'table' and kind ~= 'function' then return gsub(text, pattern, by, most) end
  local parts, count, at, copied = {}, 0, 1, 1
  local function step(first, last, ...)
    if not first then return false end
    local value
    if kind == 'table' then value = by[...] else value = by(...) end
    if value then
      if type(value) ~= 'string' and type(value) ~= 'number' then
        fail('invalid replacement value (a ' .. type(value) .. ')')
      end
      parts[#parts + 1] = sub(text, copied, first - 1) .. value
      copied = last + 1
    end
    count, at = count + 1, (last < first and first or last) + 1
    return true
  end
  local anchored = sub(pattern, 1, 1) == '^'
  most = tonumber(most) or math.huge
  while count + 1 <= most and step(search(text, pattern, at)) and not anchored do end
  return concat(parts) .. sub(text, copied), count
end

cjson.null = cjson.decode('null')

redis.LOG_DEBUG, redis.LOG_VERBOSE, redis.LOG_NOTICE, redis.LOG_WARNING = 0, 1, 2, 3
redis.REPL_NONE, redis.REPL_AOF, redis.REPL_SLAVE, redis.REPL_REPLICA, redis.REPL_ALL = 0, 1, 2, 2, 3
redis.REDIS_VERSION, redis.REDIS_VERSION_NUM = '7.2.0', 0x070200
function redis.replicate_commands() return true end
function redis.set_repl(targets)
  if targets ~= redis.REPL_ALL then fail('all writes are replicated, so only redis.REPL_ALL is allowed') end
end
server = redis

_G.host = nil
setmetatable(_G, {__index = function(_, name)
  fail("Script attempted to access nonexistent global variable '" .. tostring(name) .. "'")
end})
for _, value in pairs(_G) do
  if type(value) == 'table' then host.seal(value) end
end
host.seal(getmetatable(_G))
host.seal(getmetatable(''))

return host.locate
