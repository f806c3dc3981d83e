#pragma once

#include "tests/whole_cluster/deletion/model.hpp"
#include "tests/whole_cluster/member.hpp"

#include <nlohmann/json.hpp>

#include <functional>
#include <string>

namespace jindou::whole::deletion {

using json = nlohmann::json;
using json_taker = std::function<void(const json&)>;

/// Calls the manager API of a node, and passes a successful response to `take`.
/// A `body` of null makes a GET request.
void call(timeline& time, member& at, const std::string& path, const json& body,
          json_taker take);

/// Returns `rest` with the fields that name a chat, as "ann" sees it.
json naming(const room& x, json rest = json::object());

} // namespace jindou::whole::deletion
