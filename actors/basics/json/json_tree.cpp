#include "actors/basics/json/json_tree.hpp"

#include "messages/wire/json/json_reader.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// Real claims are nested four levels deep at most. The limit protects the
/// stack when a tree is destroyed.
constexpr std::size_t nesting_max = 32;

bool has_duplicate_names(const json_node& object) {
  std::vector<std::string_view> names;
  names.reserve(object.items.size());
  for (const auto& x : object.items)
    names.emplace_back(x.name);
  std::ranges::sort(names);
  return std::ranges::adjacent_find(names) != names.end();
}

class tree_builder final : public wire::json_listener {
public:
  using kind = json_node::kind;

  bool null() override {
    return add(next(kind::null));
  }

  bool truth(bool x) override {
    return add(next(kind::truth, x ? "true" : "false"));
  }

  bool number(std::string_view digits) override {
    return add(next(kind::number, digits));
  }

  bool text(std::string_view x) override {
    return add(next(kind::text, x));
  }

  bool name(std::string_view x) override {
    name_ = x;
    return true;
  }

  bool begin_object() override {
    return open(kind::object);
  }

  bool begin_array() override {
    return open(kind::array);
  }

  bool end() override {
    auto x = std::move(open_.back());
    open_.pop_back();
    return (x.is == kind::array || !has_duplicate_names(x))
           && add(std::move(x));
  }

  json_node root;

private:
  json_node next(kind is, std::string_view content = {}) {
    return {is, std::exchange(name_, {}), std::string{content}};
  }

  bool open(kind is) {
    open_.push_back(next(is));
    return open_.size() <= nesting_max;
  }

  bool add(json_node x) {
    (open_.empty() ? root : open_.back().items.emplace_back()) = std::move(x);
    return true;
  }

  std::string name_;
  std::vector<json_node> open_;
};

} // namespace

const json_node* json_node::find(std::string_view member) const {
  const auto i = std::ranges::find(items, member, &json_node::name);
  return is != kind::object || i == items.end() ? nullptr : &*i;
}

std::optional<std::string> json_node::text_of(std::string_view member) const {
  const auto* x = find(member);
  if (x == nullptr || x->is != kind::text)
    return std::nullopt;
  return x->text;
}

bool json_node::lists(std::string_view x) const {
  const auto equals = [x](const json_node& one) {
    return one.is == kind::text && one.text == x;
  };
  return is == kind::array ? std::ranges::any_of(items, equals) : equals(*this);
}

std::optional<json_node> parse_object(std::string_view text) {
  tree_builder tree;
  const auto read = wire::read_json(text, tree);
  if (read.is != wire::json_extent::verdict::good
      || tree.root.is != json_node::kind::object
      || text.find_first_not_of(" \t\r\n", read.at) != std::string_view::npos)
    return std::nullopt;
  return std::move(tree.root);
}

} // namespace jindou::actors
