#pragma once

#include "apps/move/file/import_tally.hpp"
#include "apps/move/json_values.hpp"

#include <nlohmann/json.hpp>

#include <functional>
#include <string>
#include <string_view>

/// Turns Stream's export into the items of its import format. The export has
/// one object for each channel, with `channel`, `messages` and `members`. These
/// have the forms of Stream's API, so each names a user by a whole object.
/// Pure.
namespace jindou::moving {

/// True for the beginning of such an object.
bool is_exported_channel(const json& beginning);

class exported_channel {
public:
  exported_channel(const json& beginning, import_tally& tally,
                   std::function<void(const json&)> visit);

  void begin_list(std::string_view name);

  /// Visits the items for a field, or for an element of its list. Returns false
  /// if it should be an object, and is none.
  bool add(std::string_view name, json x);

  /// Returns the item of the channel itself. Call it last.
  json own_item() const;

  const std::string& id() const {
    return id_;
  }

private:
  void add_channel(json x);
  void add_member(json x);
  void add_message(json x);
  void add_reactions(json& message);
  void visit_in_channel(const char* type, json x);

  /// Visits the item of a user, and returns the id.
  json id_of_user(json user);

  /// Removes a user from `x`, and returns the id.
  json take_user(json& x, const char* name, const char* name_of_id);

  import_tally& tally_;
  std::function<void(const json&)> visit_;
  std::string type_;
  std::string id_;
  json channel_ = json::object();
  bool lists_members_ = false;
};

} // namespace jindou::moving
