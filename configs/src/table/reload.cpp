#include "configs/src/table/reload.hpp"

#include "configs/src/table/option_table.hpp"
#include "configs/src/table/value.hpp"

#include <type_traits>

namespace jindou::configs {

std::vector<changed_option> changes(const option_values& running,
                                    const option_values& fresh) {
  std::vector<changed_option> res;
  for (auto& x : option_table()) {
    if (render(x, running) != render(x, fresh))
      res.push_back({full_name(x), render_in_public(x, running),
                     render_in_public(x, fresh), x.live});
  }
  return res;
}

option_values taken_over(const option_values& running,
                         const option_values& fresh) {
  auto res = running;
  res.has_default_delete_url = fresh.has_default_delete_url;
  auto from = fresh;
  for (auto& x : option_table()) {
    if (!x.live)
      continue;
    std::visit(
      [&](auto* to) {
        *to = *std::get<std::remove_cvref_t<decltype(to)>>(x.place(from));
      },
      x.place(res));
  }
  return res;
}

} // namespace jindou::configs
