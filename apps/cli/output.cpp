#include "apps/cli/output.hpp"

#include "messages/text/visible_text.hpp"

#include <nlohmann/json.hpp>

#include <iostream>

namespace jindou::client {

void print(std::string_view line) {
  std::cout << visible(line) << std::endl;
}

void print_json(const nlohmann::json& x) {
  print(x.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

void complain(std::string_view line) {
  std::cerr << visible(line) << std::endl;
}

} // namespace jindou::client
