-- What wrk sends: `wrk -s tests/bench/http.lua URL -- concord|etcd|bare put|get KEYS`.
-- Values have 100 bytes. A put goes through all keys, a get picks one at random.

local threads = 0
local api, operation, keys, base
local count = 0

local alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"

local function base64(text)
  local out = {}
  for i = 1, #text, 3 do
    local a, b, c = text:byte(i, i + 2)
    local bits = a * 65536 + (b or 0) * 256 + (c or 0)
    for shift = 3, 0, -1 do
      local digit = math.floor(bits / 64 ^ shift) % 64 + 1
      local there = shift > 1 or (shift == 1 and b) or (shift == 0 and c)
      out[#out + 1] = there and alphabet:sub(digit, digit) or "="
    end
  end
  return table.concat(out)
end

function setup(thread)
  thread:set("number", threads)
  threads = threads + 1
end

function init(arguments)
  api, operation, keys = arguments[1], arguments[2], tonumber(arguments[3])
  math.randomseed(number + 1)
  base = math.floor(number * keys / 2)
end

local JSON = {["Content-Type"] = "application/json"}

local function format(which)
  if api == "bare" then
    return wrk.format("GET", "/")
  end
  local key = string.format("k%05d", which)
  local value = string.rep("0", 90) .. string.format("%010d", which)
  if api == "concord" then
    local path = "/api/v1/kv/" .. key
    if operation == "put" then
      return wrk.format("PUT", path, JSON, '{"value":"' .. value .. '"}')
    end
    return wrk.format("GET", path .. "?consistency=strong")
  end
  if operation == "put" then
    local body = '{"key":"' .. base64(key) .. '","value":"' .. base64(value) .. '"}'
    return wrk.format("POST", "/v3/kv/put", JSON, body)
  end
  return wrk.format("POST", "/v3/kv/range", JSON, '{"key":"' .. base64(key) .. '"}')
end

-- Each request is built once, so that etcd is not charged for Base64 in Lua.
local requests = {}

function request()
  count = count + 1
  local which = operation == "put" and (base + count) % keys or math.random(0, keys - 1)
  requests[which] = requests[which] or format(which)
  return requests[which]
end

function done(summary, latency)
  local wrong = summary.errors.status + summary.errors.connect + summary.errors.read
    + summary.errors.write + summary.errors.timeout
  if wrong > 0 then
    io.stderr:write(wrong .. " requests failed\n")
    os.exit(1)
  end
  io.write(string.format("RESULT rate=%.0f p50us=%.0f p99us=%.0f\n",
    summary.requests / summary.duration * 1e6, latency:percentile(50), latency:percentile(99)))
end
