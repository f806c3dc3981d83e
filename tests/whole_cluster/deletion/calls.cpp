#include "tests/whole_cluster/deletion/calls.hpp"

#include "messages/raft/cache_validity.hpp"
#include "tests/whole_cluster/deletion/manager_api.hpp"

#include <spdlog/fmt/fmt.h>

#include <sstream>
#include <utility>

namespace jindou::whole::deletion {

namespace {

/// JSON lines become an array.
json parsed_response(const actors::http::http_answer& x) {
  if (x.content_type != "application/x-ndjson")
    return json::parse(x.body);
  auto res = json::array();
  std::istringstream lines{x.body};
  for (std::string line; std::getline(lines, line);)
    res.push_back(json::parse(line));
  return res;
}

} // namespace

void call(timeline& time, member& at, const std::string& path, const json& body,
          json_taker take) {
  const auto text = body.is_null() ? std::string{} : body.dump();
  auto line = fmt::format("{} {} at {}", path, text, at.id);
  time.note(line);
  auto done = [&time, line = std::move(line),
               take = std::move(take)](const actors::http::http_answer& x) {
    time.note(fmt::format("{}: {} {:.200}", line, x.status, x.body));
    if (x.status == 200 || x.status == 202)
      time.after(1us, [take, got = parsed_response(x)] { take(got); });
  };
  at.call({path, text, write_deadline_of(boot_clock_ms(), text.size()),
           std::move(done)});
}

json naming(const room& x, json rest) {
  rest["channel_id"] = x.id;
  rest["channel_type"] = x.peer != nullptr ? 1 : 2;
  rest.emplace("login_uid", x.peer != nullptr ? "ann" : "____system");
  return rest;
}

} // namespace jindou::whole::deletion
