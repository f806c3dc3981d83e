#include "storage/error.hpp"

namespace jindou::storage {

std::string_view to_string(fault f) {
  switch (f) {
  case fault::none:
    return "none";
  case fault::full:
    return "full";
  case fault::io:
    return "io";
  case fault::sync:
    return "sync";
  case fault::corrupt:
    return "corrupt";
  case fault::readonly:
    return "readonly";
  case fault::locked:
    return "locked";
  case fault::newer_schema:
    return "newer_schema";
  case fault::foreign:
    return "foreign";
  case fault::not_found:
    return "not_found";
  case fault::no_memory:
    return "no_memory";
  case fault::threw:
    return "threw";
  case fault::gone:
    return "gone";
  case fault::membership:
    return "membership";
  }
  return "undefined";
}

} // namespace jindou::storage
