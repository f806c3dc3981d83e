set(unity OFF)
